// Personal data: what is kept and why, for how long, requests of those concerned, and breaches.
import type {Slice} from '../platform/slice.ts'

export const privacy: Slice = {
  name: 'privacy',
}
