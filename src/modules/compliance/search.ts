// The rules of law for the search. They are files, and open to everybody who is signed in.

import type {Module} from '#core'
import type {Source} from '#services/search'
import {searchText} from '#thai'
import {paths} from './addresses.ts'
import {catalogueOf} from './catalogue.ts'

export function sources(modules: readonly Module[]): Source[] {
  const rules = [...catalogueOf({modules}).rules.values()]
    .sort((a, b) => (a.id < b.id ? -1 : 1))
    .map(({id, title, citation: {instrument, clause}}) => {
      const cited = [instrument, clause].filter(Boolean).join(' ')
      return {id, title, cited, key: [title.th, title.en, cited].map((text) => searchText(text)).join(' ')}
    })
  const find: Source['find'] = async (_db, _ability, {words, after, limit, lang}) =>
    rules
      .filter(({id, key}) => id > (after ?? '') && words.every((word) => key.includes(word)))
      .slice(0, limit)
      .map(({id, title, cited}) => ({href: paths.rule(id), title: title[lang], under: cited, day: null, place: id}))
  return [{kind: 'rules', may: () => true, find}]
}
