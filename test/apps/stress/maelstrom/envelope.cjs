// A node for programs.long.ts that votes for everybody, and relies on two details of Maelstrom. It
// crashes on a message without a top-level id. And it ignores the names of its peers, and numbers
// them from n0, as Maelstrom's --node-count does.

let me;
let term = 0;
const send = (dest, body) => console.log(JSON.stringify({ src: me, dest, body }));

require('node:readline')
  .createInterface({ input: process.stdin })
  .on('line', (line) => {
    const { id, src, body } = JSON.parse(line);
    if (!Number.isInteger(id)) throw new Error('missing field id');
    if (body.type === 'init') {
      me = body.node_id;
      const all = body.node_ids.map((_, place) => `n${place}`);
      send(src, { type: 'init_ok', in_reply_to: body.msg_id });
      setInterval(() => {
        term++;
        for (const peer of all.filter((name) => name !== me))
          send(peer, { type: 'RequestVote', msg_id: term, term, lastLogIndex: 0, lastLogTerm: 0 });
      }, 100);
    } else if (body.type === 'RequestVote')
      send(src, {
        type: 'RequestVoteReply',
        in_reply_to: body.msg_id,
        term: body.term,
        voteGranted: true,
      });
  });
