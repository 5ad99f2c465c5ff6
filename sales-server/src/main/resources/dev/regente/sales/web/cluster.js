// The cluster page: the coordinator, the last elections and the state of each node, live.

import './cluster-words.js';
import { changes, leads } from './changes.js';
import { sendCommand, canControl, isKnown, paintSales, startDemo } from './demo.js';
import { byId } from './dom.js';
import { start } from './frame.js';
import { paintChanges, paintEvents } from './history.js';
import { paintMembers } from './members.js';
import { coordinator, events, updateCluster, isAsking, nodes, addEvent, pollAll } from './model.js';
import { listen } from './nodes.js';
import { paintPicture } from './picture.js';
import { ribbon } from './ribbon.js';
import { number, say, onLanguage } from './words.js';

const opened = Date.now();
let self = null;

/** Returns the key of the sentence that says why a voter does not count; null if it counts. */
function whyOut({ silent, view }) {
  if (silent) return 'headline.down';
  if (view?.noVote) return 'headline.no-vote';
  return view?.hearsay ? 'headline.cut-off' : null;
}

/** Says which voters are out, and how many more failures the cluster survives. */
function reserve(all) {
  const voters = all.filter((one) => one.role !== 'observer');
  const out = voters.filter(whyOut);
  const spare = voters.length - out.length - (Math.floor(voters.length / 2) + 1);
  if (out.length === 0) return say(spare > 0 ? 'headline.leads.why' : 'headline.no-spare');
  const causes = out.map((one) => say(whyOut(one), one.id));
  return [...causes, spare > 0 ? say('headline.spare', spare) : say('headline.last')].join(' ');
}

/** Returns the headline, which is readable from the last row of a room, and an explanation for new readers. */
function headline(all, leader) {
  const answering = all.filter((one) => one.view && !one.silent).length;
  if (leader) return [say('headline.leads', leader.id), reserve(all)];
  if (answering === 0 && isAsking()) return [say('headline.asking'), ''];
  if (answering === 0) return [say('headline.silent'), say('headline.silent.why')];
  const voters = all.filter((one) => one.role !== 'observer').length;
  return [say('headline.none'), answering * 2 <= voters ? say('headline.majority', answering, voters) : say('headline.none.why')];
}

function onNode(id) {
  const one = nodes().find((other) => other.id === id);
  sendCommand(one.silent ? 'restart' : 'kill', one);
}

/** Returns all leads. If the present one began before the known events, it is shown from the opening of this page. */
function allLeads(leader, all, found) {
  if (!leader || found.some((change) => change.token === leader.view.term)) return leads(all, found);
  return [...leads(all, found), { node: leader.id, token: leader.view.term, from: opened, to: null, planned: false }];
}

function paint() {
  const all = nodes();
  const leader = coordinator();
  const past = events();
  const found = changes(past);
  const [sentence, why] = headline(all, leader);
  byId('coordinator').textContent = sentence;
  byId('coordinator-why').textContent = why;
  byId('term').textContent = leader ? number(leader.view.term) : '–';
  byId('token').textContent = leader ? number(leader.view.token) : '–';
  byId('hint').hidden = !canControl();
  if (isKnown()) paintPicture(byId('picture'), canControl() ? onNode : undefined, found);
  paintChanges(found);
  paintSales(found[0]?.at ?? 0);
  ribbon(byId('ribbon'), allLeads(leader, past, found));
  paintMembers(all);
  paintEvents(past, isKnown());
}

const isFull = () => document.body.classList.contains('full');

function paintFullButton() {
  byId('full-text').textContent = say(isFull() ? 'cluster.leave' : 'cluster.full');
}

/** Shows the stage in the whole window, and in full screen if the browser permits it. */
function setFull(full) {
  document.body.classList.toggle('full', full);
  paintFullButton();
  if (full) document.documentElement.requestFullscreen?.().catch(() => {});
  else if (document.fullscreenElement) document.exitFullscreen();
}


function handleKey(event) {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.matches('input:not([type=checkbox]), select, textarea')) return;
  if (event.key === 'f') setFull(!isFull());
  else if (event.key === 'Escape' && isFull()) setFull(false);
}

start();
byId('details').addEventListener('change', () => paintEvents(events(), isKnown()));
byId('full').addEventListener('click', () => setFull(!isFull()));
addEventListener('keydown', handleKey);
document.addEventListener('fullscreenchange', () => document.fullscreenElement || setFull(false));
listen(null, (name, data) => {
  if (name === 'cluster') {
    self = data.self;
    updateCluster(data);
  } else if (name === 'election' && self !== null) {
    addEvent(self, data);
  } else {
    return;
  }
  paint();
});
onLanguage(() => {
  paintFullButton();
  paint();
});
startDemo(paint);
pollAll(paint);
