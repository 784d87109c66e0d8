// The search source for compliance rules, which every signed-in user may read.

import {translateCitation} from '#core'
import type {Catalogue} from '#core/rules/engine'
import {createObjectCache} from '#lib'
import type {SearchSource} from '#services/search'
import {buildNormalisedSearchText} from '#thai'
import {compliancePaths} from './addresses.ts'
import {currentRuleCatalogue} from './catalogue.ts'

const buildSearchEntries = ({rules}: Catalogue) =>
  [...rules.values()].map(({id, title, citation: {instrument, clause}}) => {
    const cited = [instrument, clause].filter(Boolean).join(' ')
    return {
      id,
      title,
      cited,
      key: [title.th, title.en, cited, translateCitation('en', cited)]
        .map((text) => buildNormalisedSearchText(text))
        .join(' '),
    }
  })

const cachedEntries = createObjectCache<Catalogue, ReturnType<typeof buildSearchEntries>>(1)

const find: SearchSource['find'] = async (_db, _ability, {words, after, limit, lang}, deps) => {
  const catalogue = currentRuleCatalogue(deps)
  return cachedEntries(catalogue, '', () => buildSearchEntries(catalogue))
    .filter(({id, key}) => id > (after ?? '') && words.every((word) => key.includes(word)))
    .slice(0, limit)
    .map(({id, title, cited}) => ({
      href: compliancePaths.rule(id),
      title: title[lang],
      under: translateCitation(lang, cited),
      day: null,
      place: id,
    }))
}

export const sources: SearchSource[] = [{kind: 'rules', may: () => true, find}]
