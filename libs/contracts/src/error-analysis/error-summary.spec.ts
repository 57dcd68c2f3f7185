import { describe, expect, it } from '@jest/globals';
import { errorSummary } from './error-summary.js';

describe('The summary of an error', () => {
  it.each([
    ['<html>\r\n<head><title>502 Bad Gateway</title></head>', '502 Bad Gateway'],
    ['\n<!DOCTYPE HTML><TITLE lang="en">\n Down &amp; out &#8211; &#x41;\n</TITLE>', 'Down & out – A'],
    ['<?xml version="1.0"?>\n<!DOCTYPE html><title>Cut of', 'Cut of'],
    ['<html><title></title><body><h1>Not <b>here</b></h1>', 'Not here'],
    ['<html><title>&#27;&#xd800;&#99999999;&constructor;</title>', '&#27;&#xd800;&#99999999;&constructor;'],
    ['<!doctype html><style>p {', 'An HTML page'],
  ])('is the title of the page %j', (page, title) => {
    expect(errorSummary(page)).toBe(title);
  });

  it.each(['', 'Expected <title>x</title>\nin line 3', '<Error><Code>Denied</Code></Error>', '<htmlish>'])(
    'is the message %j itself',
    (message) => {
      expect(errorSummary(message)).toBe(message);
    },
  );
});
