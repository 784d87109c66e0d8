// What a module exposes through the API. A token reaches only what some module exposes.
import type {z} from 'zod'

/** A list in the OpenAPI description. `place` names its paging parameter, `after` by default. */
export type DescribedList = {
  summary: string
  query: Record<string, z.ZodType>
  item: Record<string, z.ZodType>
  /** The fields of the answer beside those of every list. */
  page: Record<string, z.ZodType>
  place?: 'after' | 'before'
}

type Programs = {
  /** The area of a token's scope to which the module's pages belong. Its label is `token.areas.<area>`. */
  area: string
  /** Lower-case paths closed even if `open-to-tokens.txt` fits them, because people sign or see sealed values there. */
  closed?: RegExp
  /** The module's lists, by path. */
  lists?(): Promise<Record<string, DescribedList>>
}

declare module '#core' {
  interface Module {
    api?: Programs
  }
}
