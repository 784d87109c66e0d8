// What a module offers to programs. A token reaches nothing that no module offers.
import type {z} from 'zod'

/** A list as the description tells of it. `before`: the name of its place in an address, where that is not `after`. */
export type DescribedList = {
  summary: string
  query: Record<string, z.ZodType>
  item: Record<string, z.ZodType>
  place?: 'after' | 'before'
}

type Programs = {
  /** The area of a token's scope to which the module's pages belong. Its words are `token.areas.<area>`. */
  area: string
  /** Addresses, in small letters, at which people sign or see what is sealed. */
  closed?: RegExp
  /** By their addresses. */
  lists?(): Promise<Record<string, DescribedList>>
}

declare module '#core' {
  interface Module {
    api?: Programs
  }
}
