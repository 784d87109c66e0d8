// Declares what a module exposes through the API. Tokens can access nothing else.
import type {z} from 'zod'

/** A list in the OpenAPI description. `place` names its paging parameter, `after` by default. */
export type ApiListDescription = {
  summary: string
  query: Record<string, z.ZodType>
  item: Record<string, z.ZodType>
  /** The response fields that this list has in addition to those common to all lists. */
  page: Record<string, z.ZodType>
  place?: 'after' | 'before'
}

type ModuleApi = {
  /** The area of a token's scope to which the module's pages belong. Its label is `token.areas.<area>`. */
  area: string
  /**
   * Matches lower-case paths that tokens may not access even if `open-to-tokens.txt` lists them, because they record
   * signatures or reveal encrypted values.
   */
  closed?: RegExp
  /** The module's lists, by path. */
  lists?(): Promise<Record<string, ApiListDescription>>
}

declare module '#core' {
  interface Module {
    api?: ModuleApi
  }
}
