// The Bully algorithm as a program that speaks the protocol of kernel-protocol.md. With Node.js:
//   regente sim run election.yaml --kernel "bully=node bully.mjs"
import {createInterface} from 'node:readline';

const kernels = new Map();

/** Handles an event, changes the state, and returns the effects. */
function handle({setting, state}, event) {
  const effects = [];
  const send = (to, $type) => effects.push({type: 'send', to, message: {$type}});
  const publish = notice => effects.push({type: 'publish', notice});
  const startTimer = (timer, nanos) => effects.push({type: 'start-timer', timer, atLeast: nanos, atMost: nanos});

  function follow(leader) {
    if (leader === state.leader) return;
    if (state.leader === setting.self) publish({$type: 'Revoked', token: 0, reason: 'SUPERSEDED'});
    if (leader === setting.self) publish({$type: 'Elected', token: 0});
    publish({$type: 'LeaderChanged', leader, term: 0, hearsay: false, reason: 'bully'});
    state.leader = leader;
  }

  function win() {
    state.electing = false;
    follow(setting.self);
    setting.neighbours.forEach(node => send(node, 'Coordinator'));
  }

  function elect() {
    state.electing = true;
    const higher = setting.neighbours.filter(node => node > setting.self);
    higher.forEach(node => send(node, 'Election'));
    if (higher.length > 0) startTimer('answer', setting.timeout);
    else win();
  }

  const message = event.message?.$type;
  if (event.type === 'started') {
    follow(setting.initialLeader);
    if (setting.starts) elect();
  } else if (message === 'Election') {
    send(event.from, 'Answer');
    if (!state.electing) elect();
  } else if (message === 'Answer' && state.electing) {
    effects.push({type: 'stop-timer', timer: 'answer'});
    startTimer('coordinator', 3 * setting.timeout);
  } else if (message === 'Coordinator' && event.from > setting.self) {
    state.electing = false;
    effects.push({type: 'stop-timer', timer: 'answer'}, {type: 'stop-timer', timer: 'coordinator'});
    follow(event.from);
  } else if (event.type === 'timer') {
    if (event.timer === 'answer') win();
    else elect();
  } else if (event.type === 'link-down' && event.peer === state.leader) {
    follow(null);
    elect();
  }
  return effects;
}

function reply(request) {
  const kernel = kernels.get(request.kernel);
  switch (request.type) {
    case 'hello':
      return {version: 1};
    case 'create':
      kernels.set(request.kernel, {setting: request.setting, state: {leader: null, electing: false}});
      return {};
    case 'save':
      return {state: kernel.state};
    case 'restore':
      kernel.state = request.state;
      return {};
    case 'forget':
      request.kernels.forEach(number => kernels.delete(number));
      return {};
    default:
      return kernel ? {effects: handle(kernel, request)} : {};
  }
}

for await (const line of createInterface({input: process.stdin})) {
  console.log(JSON.stringify(reply(JSON.parse(line))));
}
