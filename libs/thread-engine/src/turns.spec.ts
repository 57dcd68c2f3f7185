import { describe, expect, it } from '@jest/globals';
import { rankOf } from './ordering.js';
import { Room } from './room.js';
import { everyTypeDigest, maxNotes, noteMs } from './turns.js';

const nowMs = 1_000_000;
const [report, mail, invoice] = [1, 2, 3];
const oneSlot = { maxInProgress: 1 };

const roomOf = (limits, stored = {}, running = {}) =>
  new Room(limits, {
    inProgress: new Map(Object.entries(running)),
    buckets: new Map(),
    breaker: null,
    turns: { takers: [], notes: [], turns: [], ...stored },
    nowMs,
  });
const entry = (types, more = {}) => ({ types, limitKey: '', priority: 5, untilMs: nowMs + 30_000, ...more });
const task = (priority = 5, limitKey = null) => ({ id: '1', limitKey, rank: rankOf(priority, 0) });

describe('L9: stored turns', () => {
  it('are empty in a new queue', () => {
    expect(new Room(oneSlot).turns.stored).toEqual({ takers: [], notes: [], turns: [] });
  });

  it('are dropped if they were written before the clock stepped back', () => {
    const writtenAt = (atMs) => ({
      takers: [{ types: mail, atMs }],
      notes: [entry(mail, { untilMs: atMs + noteMs })],
      turns: [entry(mail, { untilMs: atMs + 400 })],
    });
    expect(roomOf(oneSlot, writtenAt(nowMs)).turns.stored).toEqual(writtenAt(nowMs));
    expect(roomOf(oneSlot, writtenAt(nowMs + 1)).turns.stored).toEqual({ takers: [], notes: [], turns: [] });
  });
});

describe('L9: a claim that would take the last slot', () => {
  const inTurn = (more = {}) => [entry(report, { untilMs: nowMs + 1, ...more })];

  it.each([
    ['yields to an equally urgent note', [entry(mail)], [], true],
    ['keeps the slot in its turn', [entry(mail)], inTurn(), false],
    ['yields after its turn', [entry(mail)], inTurn({ untilMs: nowMs }), true],
    ['yields in a turn for another priority', [entry(mail)], inTurn({ priority: 0 }), true],
    ['yields in a turn for another limit', [entry(mail)], inTurn({ limitKey: 'a' }), true],
    ['yields in the turn of another type', [entry(mail)], inTurn({ types: invoice }), true],
    ['yields in its turn to a more urgent note', [entry(mail, { priority: 4 })], inTurn(), true],
    ['does not yield to a less urgent note', [entry(mail, { priority: 6 })], [], false],
    ['does not yield to a note behind its own', [entry(report), entry(mail)], [], false],
    ['yields to a more urgent note behind its own', [entry(report), entry(mail, { priority: 4 })], [], true],
    ['does not yield to a note that has ended', [entry(mail, { untilMs: nowMs })], [], false],
    [
      'ignores a note from before the clock stepped back',
      [entry(mail, { untilMs: nowMs + noteMs + 1 })],
      [],
      false,
    ],
  ])('%s', (_, notes, turns, yields) => {
    const room = roomOf(oneSlot, { notes, turns });
    expect([room.turns.yieldTo(report, [task()]), room.ofQueue]).toEqual([yields, yields ? 0 : 1]);
    expect([room.turns.hasOffered, room.retryInMs]).toEqual([yields, yields ? 1_000 : undefined]);
  });

  it('neither writes nor wakes anybody when it yields again, and keeps its own note whole', () => {
    const notes = [entry(mail, { untilMs: nowMs + 1_000 }), entry(report)];
    const { turns } = roomOf(oneSlot, { notes });
    expect([turns.yieldTo(report, [task()]), turns.hasOffered, turns.hasChanged]).toEqual([
      true,
      false,
      false,
    ]);
  });

  it('waits for no note once the line is empty', () => {
    const room = roomOf(oneSlot, { notes: [entry(mail)] });
    room.turns.yieldTo(report, [task()]);
    room.turns.withdraw(mail);
    expect(room.retryInMs).toBeUndefined();
  });

  it("yields the queue's slot to the note of any key", () => {
    const { turns } = roomOf({ ...oneSlot, perKey: oneSlot }, { notes: [entry(mail, { limitKey: 'a' })] });
    expect(turns.yieldTo(report, [task(5, 'b')])).toBe(true);
  });

  it('keeps one slot for all notes, and none while another slot is free', () => {
    const room = roomOf({ maxInProgress: 2 }, { notes: [entry(mail), entry(invoice)] });
    expect(room.turns.yieldTo(report, [task()])).toBe(false);
    expect([room.turns.yieldTo(report, [task(), task()]), room.ofQueue]).toEqual([true, 1]);
    expect(room.turns.yieldTo(report, [task()])).toBe(false);
  });

  it('keeps the token that it leaves from its reserved tasks too', () => {
    const room = roomOf({ rate: { tasks: 1, perMs: 60_000, burst: 2 } }, { notes: [entry(mail)] });
    room.turns.yieldTo(report, [task(), task()]);
    room.take([task()], nowMs);
    expect(room.takeReserved([task()], nowMs)).toEqual([]);
  });

  it('yields only the slot of the key of a note, and nothing if that key is full', () => {
    const notes = [entry(mail, { limitKey: 'a' })];
    expect(roomOf({ perKey: oneSlot }, { notes }).turns.yieldTo(report, [task(5, 'b')])).toBe(false);
    expect(roomOf({ perKey: oneSlot }, { notes }).turns.yieldTo(report, [task(5, 'a')])).toBe(true);
    const { turns } = roomOf({ maxInProgress: 2, perKey: oneSlot }, { notes }, { '': 1, a: 1 });
    expect([turns.yieldTo(report, [task(5, 'b')]), turns.hasUsable(mail)]).toEqual([false, false]);
  });
});

describe('L9: callers that get a task', () => {
  it.each([
    [[], 400],
    [[entry(report)], 350],
    [[entry(report), entry(invoice)], 233],
  ])('lose their note, and get a turn that depends on the line %j', (others, turnMs) => {
    const { turns } = roomOf(oneSlot, { notes: [entry(mail), ...others] });
    turns.noteTaken(mail, [task()]);
    expect(turns.stored).toMatchObject({ notes: others, turns: [entry(mail, { untilMs: nowMs + turnMs })] });
  });

  it('restore the shortened notes that are next in line, but no note that is being kept room for', () => {
    const ending = (types, more = {}) => entry(types, { untilMs: nowMs + 500, ...more });
    const after = (notes) => {
      const { turns } = roomOf(oneSlot, { notes });
      turns.noteTaken(mail, [task()]);
      return turns.needsNote(report);
    };
    expect(after([ending(mail), ending(report)])).toBe(false);
    expect(after([ending(report), ending(mail)])).toBe(true);
    expect(after([ending(mail, { priority: 0 }), ending(report)])).toBe(true);
  });

  it("leave another key's line alone, and get no turn at a key for which they have no note", () => {
    const notes = [entry(mail, { limitKey: 'a' }), entry(report, { limitKey: 'b' })];
    const stored = { notes, takers: [{ types: mail, atMs: nowMs }] };
    const [noted, unnoted] = ['a', 'c'].map((limitKey) => {
      const { turns } = roomOf({ perKey: oneSlot }, stored);
      turns.noteTaken(mail, [task(5, limitKey)]);
      return turns;
    });
    expect(noted.stored.turns).toEqual([entry(mail, { limitKey: 'a', untilMs: nowMs + 400 })]);
    expect(unnoted.hasChanged).toBe(false);
  });

  it('restore neither their own notes, nor a line that others lead', () => {
    const ending = (types, limitKey) => entry(types, { limitKey, untilMs: nowMs + 500 });
    const after = (notes) => {
      const { turns } = roomOf({ ...oneSlot, perKey: oneSlot }, { notes });
      turns.noteTaken(mail, [task(5, 'a')]);
      return turns.notes;
    };
    const others = [ending(report, 'a'), ending(invoice, 'a')];
    expect(after([ending(mail, 'a'), ending(mail, 'b')])).toEqual([ending(mail, 'b')]);
    expect(after([...others, ending(mail, 'a')])).toEqual(others);
  });

  it('lose their note without a turn if the limit still has room', () => {
    const { turns } = roomOf({ maxInProgress: 2 }, { notes: [entry(mail)] });
    turns.noteTaken(mail, [task()]);
    expect(turns.stored).toMatchObject({ notes: [], turns: [] });
  });

  it('write nothing in their turn when they are last in line', () => {
    const { turns } = roomOf(oneSlot, {
      takers: [{ types: mail, atMs: nowMs }],
      notes: [entry(report), entry(mail)],
      turns: [entry(mail, { untilMs: nowMs + 1 })],
    });
    turns.noteTaken(mail, [task()]);
    expect(turns.hasChanged).toBe(false);
  });

  it('get no turn if they have left another slot free', () => {
    const { turns } = roomOf({ maxInProgress: 2 }, { notes: [entry(mail), entry(report)] });
    turns.yieldTo(report, [task(), task()]);
    turns.noteTaken(report, [task()]);
    expect(turns.stored.turns).toEqual([]);
  });

  it('go to the back of the line in their turn, with the priority of what they got', () => {
    const stored = {
      notes: [entry(mail, { priority: 0 }), entry(report)],
      turns: [entry(mail, { untilMs: nowMs + 1 })],
    };
    const { turns } = roomOf(oneSlot, stored);
    turns.noteTaken(mail, [task()]);
    expect(turns.stored).toMatchObject({ notes: [entry(report), entry(mail)], turns: stored.turns });
  });

  it("go to the back with the notes of all their keys if they have filled the queue's limit", () => {
    const notes = [
      entry(mail, { limitKey: 'a' }),
      entry(mail, { limitKey: 'b' }),
      entry(report, { limitKey: 'b' }),
    ];
    const after = (limits) => {
      const { turns } = roomOf({ perKey: oneSlot, ...limits }, { notes });
      turns.noteTaken(mail, [task(5, 'a')]);
      return turns.notes;
    };
    expect([after(oneSlot), after({})]).toEqual([
      [notes[2], notes[1]],
      [notes[1], notes[2]],
    ]);
  });

  it.each([
    ['become a rival', mail, [], [mail]],
    ['become no rival without types', everyTypeDigest, [], null],
    ['write nothing again within a minute', mail, [[mail, 59_999]], null],
    [
      'write nothing beside two other types',
      mail,
      [
        [report, 0],
        [invoice, 0],
      ],
      null,
    ],
    [
      'keep an earlier rival',
      mail,
      [
        [report, 599_999],
        [mail, 60_000],
      ],
      [report, mail],
    ],
    ['join a recent rival', mail, [[report, 0]], [report, mail]],
    [
      'keep only the last rival',
      mail,
      [
        [report, 60_000],
        [invoice, 0],
      ],
      [invoice, mail],
    ],
    ['forget a rival after ten minutes', mail, [[report, 600_000]], [mail]],
  ])('%s', (_, types, before, after) => {
    const { turns } = roomOf(oneSlot, {
      takers: before.map(([one, ageMs]) => ({ types: one, atMs: nowMs - ageMs })),
    });
    turns.noteTaken(types, [task()]);
    expect(turns.hasChanged ? turns.stored.takers.map((taker) => taker.types) : null).toEqual(after);
  });
});

describe('L9: waiting callers', () => {
  const wanted = (limitKey, priority = 5) => ({ limitKey, priority });
  const renewed = (more = {}) => entry(mail, { untilMs: nowMs + noteMs, ...more });
  const notesAfter = (notes, tasks, limits = {}) => {
    const { turns } = roomOf({ ...oneSlot, ...limits }, { notes }, { '': 1 });
    turns.note(mail, tasks);
    return turns.hasChanged ? turns.stored.notes : null;
  };

  it('get one note for all keys if only the queue has a limit, and none while it has room', () => {
    expect(notesAfter([], [wanted('a'), wanted('b')])).toEqual([renewed()]);
    expect(notesAfter([], [wanted('a')], { maxInProgress: 2 })).toBeNull();
  });

  it('renew a note only if it is about to end, or for a more urgent task', () => {
    expect(notesAfter([entry(mail)], [wanted(null)])).toBeNull();
    expect(notesAfter([entry(mail)], [wanted(null, 0)])).toEqual([renewed({ priority: 0 })]);
    expect(notesAfter([entry(mail, { untilMs: nowMs + 1_000 })], [wanted(null)])).toEqual([renewed()]);
  });

  it('keep their place if they come back within two seconds', () => {
    const after = (awayMs) =>
      notesAfter([entry(mail, { untilMs: nowMs - awayMs }), entry(report)], [wanted(null)]);
    expect([after(1_999), after(2_000)]).toEqual([
      [renewed(), entry(report)],
      [entry(report), renewed()],
    ]);
  });

  it('get a limited number of notes, but always one for a more urgent task', () => {
    const tasks = Array.from({ length: 30 }, (_, key) => wanted(String(key)));
    expect(notesAfter([], tasks, { perKey: oneSlot })).toHaveLength(maxNotes.ofTypes);
    expect(notesAfter([], [...tasks, wanted('x', 0)], { perKey: oneSlot })).toHaveLength(
      maxNotes.ofTypes + 1,
    );
    const crowd = Array.from({ length: maxNotes.ofQueue }, (_, index) => entry(index + 10));
    expect(notesAfter(crowd, [wanted(null)])).toBeNull();
  });

  it('count only their own notes, and get no second note beyond the limit for the same urgency', () => {
    const full = (types) =>
      Array.from({ length: maxNotes.ofTypes }, (_, key) => entry(types, { limitKey: String(key) }));
    const limits = { perKey: oneSlot };
    expect(notesAfter(full(report), [wanted('x')], limits)).toHaveLength(maxNotes.ofTypes + 1);
    expect(notesAfter(full(mail), [wanted('x', 0), wanted('y', 0)], limits)).toHaveLength(
      maxNotes.ofTypes + 1,
    );
  });

  it.each([
    [[], false],
    [[mail], false],
    [[report], true],
    [[mail, report], true],
  ])('have a rival among the types %j: %s', (all, hasRival) => {
    const takers = all.map((types) => ({ types, atMs: nowMs }));
    expect(roomOf(oneSlot, { takers }).turns.hasRival(mail)).toBe(hasRival);
  });

  it('withdraw only their own notes when they leave', () => {
    const { turns } = roomOf(oneSlot, { notes: [entry(mail), entry(report)] });
    turns.withdraw(mail);
    expect([mail, report].map((types) => turns.hasUsable(types))).toEqual([false, true]);
    expect([mail, report].map((types) => turns.needsNote(types))).toEqual([true, false]);
  });

  it('withdraw a note whose room they have not used, unless they have yielded', () => {
    const notes = [entry(report), entry(mail)];
    const [idle, yielding] = [roomOf(oneSlot, { notes }).turns, roomOf(oneSlot, { notes }).turns];
    yielding.yieldTo(mail, [task()]);
    for (const turns of [idle, yielding]) turns.withdrawUnused(mail);
    expect([idle.hasNote(mail), idle.hasNote(report), yielding.hasNote(mail)]).toEqual([false, true, true]);
  });
});

describe('L9: a brief note', () => {
  const brief = entry(mail, { untilMs: nowMs + 1_000, isBrief: true, asked: 1 });
  const notesAfter = (notes, isBrief) => {
    const { turns } = roomOf(oneSlot, { notes }, { '': 1 });
    turns.note(mail, [{ limitKey: null, priority: 5 }], isBrief ? 1 : undefined);
    return turns.stored.notes;
  };

  it('ends a second after the last refusal', () => {
    expect(notesAfter([], true)).toEqual([brief]);
    expect(notesAfter([{ ...brief, untilMs: nowMs + 1 }], true)).toEqual([brief]);
  });

  it('gives way to the note of a waiting worker of the same types', () => {
    expect(notesAfter([entry(mail)], true)).toEqual([entry(mail)]);
    expect(notesAfter([brief], false)).toEqual([entry(mail, { untilMs: nowMs + noteMs })]);
  });

  it.each([
    ['keeps one slot for a poll of one task', { asked: 1 }, {}, ['a']],
    ['keeps two slots for a poll of two tasks', { asked: 2 }, {}, ['a', 'b']],
    ['keeps the next slot while a task holds the first key', { asked: 1 }, { '': 1, a: 1 }, ['b']],
    ['keeps every slot for more urgent tasks', { priority: 4 }, {}, ['a', 'b', 'c']],
  ])('%s', (_, more, running, kept) => {
    const keys = ['a', 'b', 'c'];
    const room = roomOf(
      { perKey: oneSlot },
      { notes: keys.map((limitKey) => ({ ...brief, limitKey, ...more })) },
      running,
    );
    room.turns.yieldTo(report, room.admit(keys.map((key) => task(5, key))));
    expect([...room.leftFree]).toEqual(kept);
  });

  it('keeps its slot for the most urgent task, and leaves the notes of other types in their lines', () => {
    const notes = [
      { ...brief, limitKey: 'a' },
      { ...brief, limitKey: 'b', priority: 1 },
      { ...brief, limitKey: 'c' },
      { ...brief, limitKey: 'c', types: invoice },
    ];
    const room = roomOf({ perKey: oneSlot }, { notes });
    room.turns.yieldTo(report, [task(5, 'a'), task(5, 'b'), task(5, 'c')]);
    expect([...room.leftFree]).toEqual(['b', 'c']);
  });

  it('ends for every free key when a poll leaves its room unused', () => {
    const { turns } = roomOf(
      { perKey: oneSlot },
      { notes: ['a', 'b'].map((limitKey) => ({ ...brief, limitKey })) },
    );
    turns.withdrawUnused(mail);
    expect(turns.notes).toEqual([]);
  });

  it('is not extended when the note before it is served', () => {
    const { turns } = roomOf(oneSlot, { notes: [entry(report), brief] });
    turns.noteTaken(report, [task()]);
    expect(turns.stored.notes).toEqual([brief]);
  });
});
