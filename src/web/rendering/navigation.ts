import type {Ability, Actor, Module} from '#core'
/**
 * `place: 'end'` puts an entry after those of the departments. When the navigation rail is full, entries that the
 * reader needs only `seldom` are the first to move to the home page.
 */
export type NavEntry = {
  label: string
  href: string
  icon: string
  /** Further addresses that belong to this entry, where they do not begin with its own. */
  under?: string[]
  place?: 'end'
  seldom?: (ability: Ability) => boolean
  shows(ability: Ability, actor: Actor, modules: readonly Module[]): boolean
}

declare module '#core' {
  interface Module {
    nav?: NavEntry[]
  }
}
