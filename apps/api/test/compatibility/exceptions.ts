/** A difference from a release that is accepted, and why. */
interface Exception {
  readonly releases: readonly string[];
  readonly guard: Guard;
  readonly matches: RegExp;
  readonly reason: string;
}

type Guard =
  | 'rows'
  | 'reads'
  | 'openApi'
  | 'limits'
  | 'declarations'
  | 'commands'
  | 'settings'
  | 'metrics'
  | 'java'
  | 'python';

const exceptions: readonly Exception[] = [
  {
    releases: ['1949d6b'],
    guard: 'openApi',
    matches: /^POST \/v1\/dead-tasks\/restart body: 16777216 bytes became 2097152$/,
    reason: 'A restart carries at most one payload, and takes the largest.',
  },
  {
    releases: ['1949d6b'],
    guard: 'openApi',
    matches: /^(?!POST \/v1\/dead-tasks\/restart ).* body: 16777216 bytes became (65536|2097152|4194304)$/,
    reason:
      'The release had one limit for all routes. A route takes its largest valid body, with room for escapes.',
  },
  {
    releases: ['1949d6b'],
    guard: 'openApi',
    matches:
      /[ .](type|threadId|prefix|dedupKey|workerId|username|name): (maxLength|pattern) undefined became /,
    reason:
      'The release checked the length and the characters of names too, but its document did not say so.',
  },
  {
    releases: ['1949d6b'],
    guard: 'openApi',
    matches: / query (limit|state) refuses string$/,
    reason:
      'The release described these parameters as plain text. The same text is sent for a number or a list.',
  },
  {
    releases: ['1949d6b'],
    guard: 'openApi',
    matches: /^PATCH \/v1\/queues\/\{queue\} body\.\w+ refuses any type$/,
    reason: 'The release checked these members after the merge, but its document gave them no type.',
  },
  {
    releases: ['1949d6b'],
    guard: 'openApi',
    matches: /^POST \/v1\/queues\/\{queue\}\/tasks 201\.deduplicated is optional$/,
    reason: 'The release also listed the response for a forgotten task under 201. It is sent with 200.',
  },
  {
    releases: ['1949d6b'],
    guard: 'openApi',
    matches: /^GET \/v1\/operations\/\{id\}\/tasks 200\.items\[\]\.(id|queue) may be null$/,
    reason: 'They are null only in operations on threads, which a program of the release cannot create.',
  },
  {
    releases: ['1949d6b'],
    guard: 'limits',
    matches: /^resultBytes: 65536 became 65535$/,
    reason: 'The column holds 65,535 bytes, so the release could not store a result of its limit.',
  },
  {
    releases: ['465b791'],
    guard: 'openApi',
    matches:
      /^PATCH \/v1\/queues\/\{queue\} body\.((deadLetter|retention)\.\w+|limits(\.perKey)?\.rate\.(tasks|perMs)|maxAttempts|keepaliveTimeoutMs|maxRunMs|dedupWindowMs|ordering|retryOrder|onDeath|inheritPriority|threadScope|description) refuses null$/,
    reason: 'The release refused null for these settings of a queue too, but its document allowed it.',
  },
  {
    releases: ['465b791'],
    guard: 'openApi',
    matches:
      /^PATCH \/v1\/schedules\/\{name\} body\.(queue|specs|jitterMs|overlap|catchUp|catchUpWindowMs|paused) refuses null$/,
    reason: 'The release refused null for these settings of a schedule too, but its document allowed it.',
  },
  {
    releases: ['465b791', 'ec917450'],
    guard: 'reads',
    matches: /^\/v1\/problems\S* items \d+ message: /,
    reason: 'A problem’s message is a sentence for people. Programs read its kind and its numbers.',
  },
  {
    releases: ['0.7.0', '9e676495'],
    guard: 'reads',
    matches:
      /^\/v1\/problems\S* items \d+ message: "Key .* was paused .* became "Tasks of key .* have waited /,
    reason:
      'The sentence about a paused key leads with the wait of its tasks. Its kind and its numbers stay.',
  },
  {
    releases: ['1949d6b', '465b791', 'ec917450'],
    guard: 'declarations',
    matches: / gains the required member /,
    reason:
      'Programs of 0.3.0 read these members without a check, so they cannot become optional. The recording of 0.3.0 refuses any further one.',
  },
  {
    releases: ['0.5.0'],
    guard: 'declarations',
    matches: /^@spool\/nestjs\.SpoolHealthIndicator\(1\)\.all\[\] requires dequeueProblem$/,
    reason:
      'A Worker has private fields, so only its constructor makes one. A stand-in that a test casts works without the member.',
  },
  {
    releases: ['465b791'],
    guard: 'commands',
    matches: /^spool -V is removed$/,
    reason: 'The help omits -V. It still prints the version, which the test of commands checks.',
  },
];

/** The breaks that no exception covers, and the exceptions that cover no break. */
export const unexpected = (release: string, guard: Guard, breaks: readonly string[]): string[] => {
  const own = exceptions.filter((one) => one.guard === guard && one.releases.includes(release));
  return [
    ...breaks.filter((text) => !own.some(({ matches }) => matches.test(text))),
    ...own
      .filter(({ matches }) => !breaks.some((text) => matches.test(text)))
      .map(({ reason }) => `This exception covers nothing: ${reason}`),
  ];
};
