/** Finds names of time zones that mean something else than their author is likely to expect. */
import { clockOf } from './zone-clock.js';

/** Node takes some of these for a zone that few expect: `BST` for Dhaka, `AST` for Anchorage, `ART` for Cairo. */
const zonesOfAbbreviations: ReadonlyMap<string, readonly string[]> = new Map([
  ['ACT', ['Australia/Sydney', 'Australia/Darwin', 'America/Rio_Branco']],
  ['AEDT', ['Australia/Sydney']],
  ['AEST', ['Australia/Sydney', 'Australia/Brisbane']],
  ['ART', ['America/Argentina/Buenos_Aires', 'Africa/Cairo']],
  ['AST', ['America/Halifax', 'America/Puerto_Rico', 'Asia/Riyadh', 'America/Anchorage']],
  ['BST', ['Europe/London', 'Asia/Dhaka']],
  ['CDT', ['America/Chicago']],
  ['CEST', ['Europe/Berlin', 'Europe/Paris']],
  ['CST', ['America/Chicago', 'Asia/Shanghai', 'America/Havana']],
  ['ECT', ['Europe/Paris', 'America/Guayaquil']],
  ['EDT', ['America/New_York']],
  ['IST', ['Asia/Kolkata', 'Europe/Dublin', 'Asia/Jerusalem']],
  ['MDT', ['America/Denver']],
  ['MIT', ['Pacific/Apia', 'Pacific/Marquesas']],
  ['NST', ['America/St_Johns', 'Pacific/Auckland']],
  ['PDT', ['America/Los_Angeles']],
  ['PST', ['America/Los_Angeles', 'Asia/Manila', 'Asia/Karachi']],
  ['SST', ['Asia/Singapore', 'Pacific/Pago_Pago', 'Pacific/Guadalcanal']],
]);

/** IANA's own zones of these names keep their winter time all year. */
const zonesWithSummerTime: ReadonlyMap<string, string> = new Map([
  ['EST', 'America/New_York'],
  ['MST', 'America/Denver'],
]);

const isTimeZone = (name: string): boolean => {
  // An offset such as +01:00 does not follow daylight saving time, and SystemV/… follows rules of the 1970s.
  if (!/^[A-Za-z]/.test(name) || /^SystemV\//i.test(name)) return false;
  try {
    clockOf(name);
    return true;
  } catch {
    return false;
  }
};

/** Why the name of a zone is refused; null when it is not. */
export const findZoneIssue = (name: string): string | null => {
  const likely = zonesOfAbbreviations.get(name.toUpperCase());
  if (likely !== undefined)
    return `This is an abbreviation, not an IANA time zone. Write ${likely.map((zone) => `"${zone}"`).join(' or ')}.`;
  return isTimeZone(name)
    ? null
    : 'This is not an IANA time zone. Use a name such as "Europe/Berlin" or "UTC".';
};

/** Where a reader would take a valid zone for another. */
export const findZoneWarnings = (name: string): string[] => {
  const withSummerTime = zonesWithSummerTime.get(name.toUpperCase());
  if (withSummerTime !== undefined)
    return [`"${name}" has no daylight saving time. If you need it, use "${withSummerTime}".`];
  const [, sign, hours] = /^Etc\/GMT([+-])([1-9]\d?)$/i.exec(name) ?? [];
  if (hours === undefined) return [];
  return [`"${name}" is UTC${sign === '+' ? '-' : '+'}${hours}: these names have the opposite sign.`];
};
