// Stands in for AVA's test context, so that a benchmark can set up its data with the helpers of the tests.
import {deepEqual, equal} from 'node:assert/strict'
import type {ExecutionContext} from 'ava'

const teardowns: (() => unknown)[] = []

export const t = {
  teardown: (close: () => unknown) => teardowns.push(close),
  is: equal,
  deepEqual,
} as unknown as ExecutionContext

export async function runTeardowns(): Promise<void> {
  for (const close of teardowns.splice(0).reverse()) await close()
}
