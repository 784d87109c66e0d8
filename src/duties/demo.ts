// The duties of the example province whose work lies in this slice.
import type {Parts} from '../platform/slice.ts'
import {exampleYears} from './example-years.ts'

export async function demo(parts: Parts): Promise<void> {
  await exampleYears(parts, 'ethics', 'hr-officer')
  // openness

  // PMQA
}
