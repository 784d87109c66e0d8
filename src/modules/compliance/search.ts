// The search source for compliance rules, which every signed-in user may read.

import {citationIn} from '#core'
import type {Catalogue} from '#core/rules/engine'
import {cacheFor} from '#lib'
import type {Source} from '#services/search'
import {searchText} from '#thai'
import {paths} from './addresses.ts'
import {catalogueOf} from './catalogue.ts'

const entriesOf = ({rules}: Catalogue) =>
  [...rules.values()].map(({id, title, citation: {instrument, clause}}) => {
    const cited = [instrument, clause].filter(Boolean).join(' ')
    return {
      id,
      title,
      cited,
      key: [title.th, title.en, cited, citationIn('en', cited)].map((text) => searchText(text)).join(' '),
    }
  })

const cachedEntries = cacheFor<Catalogue, ReturnType<typeof entriesOf>>(1)

const find: Source['find'] = async (_db, _ability, {words, after, limit, lang}, deps) => {
  const catalogue = catalogueOf(deps)
  return cachedEntries(catalogue, '', () => entriesOf(catalogue))
    .filter(({id, key}) => id > (after ?? '') && words.every((word) => key.includes(word)))
    .slice(0, limit)
    .map(({id, title, cited}) => ({
      href: paths.rule(id),
      title: title[lang],
      under: citationIn(lang, cited),
      day: null,
      place: id,
    }))
}

export const sources: Source[] = [{kind: 'rules', may: () => true, find}]
