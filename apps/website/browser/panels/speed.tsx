// Chooses how fast a run plays.

const speeds = [0.5, 1, 2, 5, 20] as const;

export const SpeedSelect = (props: {
  readonly speed: number;
  readonly setSpeed: (speed: number) => void;
}) => (
  <select
    aria-label="Speed"
    value={props.speed}
    onChange={({ currentTarget }) => props.setSpeed(Number(currentTarget.value))}
  >
    {speeds.map((each) => (
      <option key={each} value={each}>
        {each}×
      </option>
    ))}
  </select>
);
