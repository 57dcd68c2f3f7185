/** Prints the progress of a run, and writes the counts of every test file to the file that SPOOL_TEST_REPORT names. */
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { FileResult } from '../test-run.ts';
import type { AggregatedResult, Config, Test, TestResult } from '@jest/reporters';

const filesPerProgress = 10;

export default class JestReporter {
  readonly files: FileResult[] = [];
  readonly rootDir: string;

  constructor({ rootDir }: Config.GlobalConfig) {
    this.rootDir = rootDir;
  }

  onTestResult(
    test: Test,
    result: TestResult,
    { numTotalTestSuites, numFailedTestSuites, startTime }: AggregatedResult,
  ) {
    this.files.push({
      project: test.context.config.displayName?.name ?? '',
      file: path.relative(this.rootDir, test.path),
      passed: result.numPassingTests,
      // A file that does not load has no failing tests.
      failed: result.numFailingTests + (result.testExecError === undefined ? 0 : 1),
      skipped: result.numPendingTests + result.numTodoTests,
      seconds: (result.perfStats.end - result.perfStats.start) / 1000,
      ...(typeof result.failureMessage === 'string' && { failure: result.failureMessage }),
    });
    if (this.files.length % filesPerProgress !== 0) return;
    const seconds = Math.round((Date.now() - startTime) / 1000);
    console.log(
      `── ${this.files.length} of ${numTotalTestSuites} files in ${seconds} s, ${numFailedTestSuites} failed`,
    );
  }

  onRunComplete() {
    const file = process.env['SPOOL_TEST_REPORT'];
    if (file !== undefined) writeFileSync(file, JSON.stringify(this.files));
  }
}
