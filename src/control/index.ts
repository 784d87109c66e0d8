// Internal control and risk management: what agencies assess, auditors review and the governor certifies.
import type {Slice} from '../platform/slice.ts'

export const control: Slice = {
  name: 'control',
}
