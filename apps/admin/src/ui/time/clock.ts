import { ServerClock } from '@spool/contracts';

const clock = new ServerClock(() => performance.now(), Date.now());

/** The server's time. Use it for every time that is sent to Spool or compared with a time from Spool. */
export const serverNowMs = (): number => clock.nowMs();

/** A `fetch` whose responses keep {@link serverNowMs} right. */
export const fetchSettingClock: typeof fetch = (address, init) => clock.observe(() => fetch(address, init));
