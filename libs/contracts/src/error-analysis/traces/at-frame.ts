import { generatedCode, libraryPackage, nodeLibraryPath } from './libraries.js';
import { fileNameOf, type TraceFrame } from './trace.js';

type Call = Omit<TraceFrame, 'source' | 'lines'>;

const frameCharacters = 1_000;

/** Java and .NET put no blank before the parenthesis. */
const methodCall = /^([^\s(]+)\(([^)]*)\)(?: in (.+))?/;

/** A lambda, an anonymous class and the state machine of an async method get the name of what contains them. */
const writtenName = (method: string): string =>
  method
    .replace(/lambda\$(\w+)\$[\w$]*/, '$1')
    .replaceAll(/\$(?:lambda[$-])?\d+|[.+]<>c(?:__DisplayClass[\d_]+)?|`\d+/g, '')
    .replace(/[.+]<{1,3}([\w$]+)>.*/, '.$1');

const methodOf = ([, qualified = '', inside = '', path]: RegExpExecArray): Call => {
  // Java puts the class loader and the module in front, with slashes.
  const method = fileNameOf(qualified);
  const isJava = /^[a-z]/.test(method);
  const file = /\.(?:java|kt|scala|groovy|clj)\b/.test(inside) ? inside : '';
  return {
    name: writtenName(method),
    place: path === undefined ? file : fileNameOf(path).replace(':line ', ':').replace('<---', ''),
    owner: method.split('.', isJava ? 2 : 1).join('.'),
    isLibrary: libraryPackage.test(method) || generatedCode.test(qualified),
  };
};

const functionOf = (call: string): Call | null => {
  const open = call.indexOf(' (');
  const path = open < 0 ? call : call.slice(open + 2, call.lastIndexOf(')'));
  const isLibrary = nodeLibraryPath.test(path);
  if (!isLibrary && !/:\d+$/.test(path)) return null;
  const [name = ''] = call.slice(0, Math.max(0, open)).split(' [as ', 1);
  return {
    name: name.replace(/^(?:Object|Module|exports)\./, '').replace('<anonymous>', ''),
    place: fileNameOf(path).replace(/(:\d+):\d+$/, '$1'),
    owner: '',
    isLibrary,
  };
};

/** The frame in a line of Java, .NET or Node without its indentation, or null. */
export const atFrameOf = (text: string, line: number): TraceFrame | null => {
  // Jackson continues a message with "at [Source: …]".
  if (!text.startsWith('at ') || text.startsWith('at [Source')) return null;
  const printed = text.slice(0, frameCharacters).replaceAll(/^at (?:async )?|(?: \{|,)$/g, '');
  const method = methodCall.exec(printed);
  const call = method === null ? functionOf(printed) : methodOf(method);
  return call && { source: '', lines: [line], ...call };
};
