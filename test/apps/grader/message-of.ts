/** Returns the message with which a promise is rejected, or `no error`. */
export const messageOf = (promise: Promise<unknown>): Promise<string> =>
  promise.then(
    () => 'no error',
    ({ message }) => message,
  );
