// ScriptedKernel.java in another language.
import {createInterface} from "node:readline";

const MILLI = 1_000_000;
const kernels = new Map();

function startTimer(millis) {
  return {type: "start-timer", timer: "NEXT", atLeast: millis * MILLI, atMost: millis * MILLI};
}

function runUntilWait(kernel, now) {
  const effects = [];
  while (kernel.next < kernel.steps.length) {
    const [verb, argument] = kernel.steps[kernel.next++].split("-");
    const number = Number(argument);
    if (verb === "wait") return [...effects, startTimer(number)];
    const notices = {
      elect: {$type: "Elected", token: number},
      revoke: {$type: "Revoked", token: number, reason: "SUPERSEDED"},
      lease: {$type: "LeadUntil", token: 1, untilNanos: now + number * MILLI},
      follow: {$type: "LeaderChanged", leader: number || null, term: 0, hearsay: false, reason: "told"},
    };
    effects.push({type: "publish", notice: notices[verb]});
  }
  return effects;
}

function answer(request) {
  const kernel = kernels.get(request.kernel);
  switch (request.type) {
    case "hello":
      return {version: 1};
    case "create":
      kernels.set(request.kernel, {steps: (request.setting.settings["n" + request.setting.self] ?? "follow-3").split(" "), next: 0});
      return {};
    case "started":
      return {effects: [startTimer(1)]};
    case "timer":
      return {effects: runUntilWait(kernel, request.now)};
    case "save":
      return {state: kernel.next};
    case "restore":
      kernel.next = request.state;
      return {};
    default:
      return {};
  }
}

for await (const line of createInterface({input: process.stdin})) {
  console.log(JSON.stringify(answer(JSON.parse(line))));
}
