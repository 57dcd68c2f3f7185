/**
 * Compares two types in the compiler, member by member. Plain assignability does not suffice: it allows a narrowed
 * parameter of a method and a removed optional member, and it refuses a new value of an enumeration in a response.
 */

/** Whether the program receives a value from the package, or passes it in. */
type Direction = 'out' | 'in';
type Opposite<Flow> = Flow extends 'out' ? 'in' : 'out';

type Primitive = string | number | bigint | boolean | symbol | null | undefined;
type Widened<Value> = Value extends string
  ? string
  : Value extends number
    ? number
    : Value extends boolean
      ? boolean
      : Value;
type IsSame<Left, Right> =
  (<Probe>() => Probe extends Left ? 1 : 2) extends <Probe>() => Probe extends Right ? 1 : 2 ? true : false;
type RequiredKeys<Value> = {
  [Key in keyof Value]-?: object extends Pick<Value, Key> ? never : Key;
}[keyof Value];
type Prefixed<Prefix extends string, Texts> = Texts extends string ? `${Prefix}${Texts}` : never;

type Client = { readonly tasks: { enqueue: unknown } };
type Jobs = { queue: (...given: never) => unknown; task: unknown };

/** A program only passes on clients and jobs that the package made, so they are compared where they are made. */
type IsPassedOn<Value, Flow, Depth extends unknown[]> = [Value] extends [never]
  ? false
  : [Value] extends [Client | Jobs]
    ? [Flow, Depth['length']] extends ['out', 2]
      ? false
      : true
    : false;

/** The paths at which `Current` removes or narrows a part of `Released`; never if there is none. */
export type Breaks<
  Released,
  Current,
  Flow extends Direction = 'out',
  Depth extends unknown[] = [],
> = Depth['length'] extends 9
  ? never
  : IsPassedOn<NonNullable<Released>, Flow, Depth> extends true
    ? never
    : IsSame<Released, Current> extends true
      ? never
      : unknown extends (Flow extends 'out' ? Released : Current)
        ? never
        : unknown extends Released | Current
          ? ' has another type'
          : [Flow, Released] extends ['out', void]
            ? never
            : | PrimitiveBreaks<Extract<Released, Primitive>, Extract<Current, Primitive>, Flow>
              | AlternativeBreaks<
                  Exclude<Released, Primitive>,
                  Exclude<Current, Primitive>,
                  Flow,
                  [...Depth, 0]
                >;

type PrimitiveBreaks<Released, Current, Flow> = Flow extends 'in'
  ? [Released] extends [Current]
    ? never
    : ' accepts less'
  : [Widened<Current>] extends [Widened<Released>]
    ? never
    : ' has another type';

/** Each released alternative of a union needs one current alternative without a break. */
type AlternativeBreaks<
  Released,
  Current,
  Flow extends Direction,
  Depth extends unknown[],
> = Released extends unknown
  ? [Current] extends [never]
    ? ' has another type'
    : Best<Current extends unknown ? [ObjectBreaks<Released, Current, Flow, Depth>] : never>
  : never;
/** An alternative that only gains members is the counterpart. The gains of the others mean nothing. */
type Best<Results extends [unknown]> = [Extract<Results, [never]>] extends [never]
  ? [Extract<Results, [Gain]>] extends [never]
    ? Exclude<Results[0], Gain>
    : Extract<Results, [Gain]>[0]
  : never;
type Gain = `${string} gains the required member ${string}`;

type ObjectBreaks<Released, Current, Flow extends Direction, Depth extends unknown[]> = [
  Released,
  Current,
] extends [readonly (infer Before)[], readonly (infer After)[]]
  ? Prefixed<'[]', Breaks<Before, After, Flow, Depth>>
  : [Released, Current] extends [Promise<infer Before>, Promise<infer After>]
    ? | Breaks<Before, After, Flow, Depth>
      | MemberBreaks<Omit<Released, keyof Promise<unknown>>, Current, 'out', Depth>
    : [Released, Current] extends [AsyncIterable<infer Before>, AsyncIterable<infer After>]
      ? Prefixed<'[]', Breaks<Before, After, Flow, Depth>>
      : CallBreaks<Released, Current, Flow, Depth> | MemberBreaks<Released, Current, Flow, Depth>;

type Signature<Value> = Value extends (...given: infer Given) => infer Result
  ? [Given, Result]
  : Value extends abstract new (...given: infer Given) => infer Result
    ? [Given, Result]
    : null;

type CallBreaks<Released, Current, Flow extends Direction, Depth extends unknown[]> =
  Signature<Released> extends [infer Before extends unknown[], infer Result]
    ? Signature<Current> extends [infer After extends unknown[], infer CurrentResult]
      ? | Prefixed<'()', Breaks<Result, CurrentResult, Flow, Depth>>
        | {
            [Index in keyof Before & `${number}`]: Index extends keyof After
              ? Prefixed<`(${Index})`, Breaks<Before[Index], After[Index], Opposite<Flow>, Depth>>
              : number extends After['length']
                ? never
                : `(${Index}) is removed`;
          }[keyof Before & `${number}`]
        | (Flow extends 'out'
            ? Prefixed<' requires the argument ', Exclude<RequiredIndexes<After>, keyof Before>>
            : never)
      : ' cannot be called'
    : never;
type RequiredIndexes<List> = {
  [Index in keyof List & `${number}`]: undefined extends List[Index] ? never : Index;
}[keyof List & `${number}`];

type MemberBreaks<Released, Current, Flow extends Direction, Depth extends unknown[]> =
  | {
      [Key in Exclude<keyof Released & string, 'prototype'>]: Key extends keyof Current
        ? Prefixed<`.${string extends Key ? '*' : Key}`, Breaks<Released[Key], Current[Key], Flow, Depth>>
        : `.${string extends Key ? '*' : Key} is removed`;
    }[Exclude<keyof Released & string, 'prototype'>]
  | (Flow extends 'in' ? RequiredMembers<Released, Current> : GainedMembers<Released, Current, Depth>);

/** A program passes on an instance that the package has built, so that instance has the new members. */
type RequiredMembers<Released, Current> = 'isInstance' extends keyof Released & keyof Current
  ? never
  : Prefixed<' requires ', Exclude<RequiredKeys<Current>, keyof Released>>;

/**
 * Tests build the data that a program receives, such as the task of a handler, so a new required member breaks them.
 * Only the package builds modules, classes and their instances, which `declarations.ts` marks.
 */
type GainedMembers<Released, Current, Depth extends unknown[]> = Depth['length'] extends 1
  ? never
  : [Extract<keyof Current, 'isInstance' | 'prototype' | 'then'>] extends [never]
    ? Prefixed<' gains the required member ', Exclude<RequiredKeys<Current>, RequiredKeys<Released>>>
    : never;

/** For a type that is known only by its name, so that its direction is unknown. */
export type Gains<Released, Current> = Extract<Breaks<Released, Current, 'out', [0, 0, 0]>, Gain>;

/** The breaks of the values that a module exports under these names. */
export type ExportBreaks<Released, Current, Name> = Name extends keyof Released & string
  ? Name extends keyof Current
    ? Prefixed<`.${Name}`, Breaks<Released[Name], Current[Name], 'out', [0]>>
    : `.${Name} is removed`
  : never;
