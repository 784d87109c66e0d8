import type {Parts} from '#core'
import {demo as processingDemo} from './processing.ts'
import {demo as retentionDemo} from './retention.ts'

/** The record of processing, requests, breaches and a disposal. */
export async function demo(parts: Parts): Promise<void> {
  await processingDemo(parts)
  await retentionDemo(parts)
}
