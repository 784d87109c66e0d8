// The example province's record of processing, requests, breaches and a disposal.

import type {Deps} from '#core'
import {demo as processingDemo} from './processing.ts'
import {demo as retentionDemo} from './retention.ts'

export async function demo(deps: Deps): Promise<void> {
  await processingDemo(deps)
  await retentionDemo(deps)
}
