// Links on the page of their matter, and a letter on the page where it is signed.

import {translator} from '#core'
import {filesForMany} from '#services/files'
import type {PanelsFor} from '#web'
import type {Section} from '../matter/section.ts'
import {actionsOf, entryItem, isInner, letterModel} from './link.page.ts'
import {entriesOf, links, linksOf, originOf} from './link.store.ts'
import {entrySubject, isLive, isSendable, linkBadge, linkPath, newLinkPath} from './link.ts'
import {pendingApproval} from './signer.ts'

export const linkSection: Section = async ({deps, caller, matter, may, lang, t}) => {
  const {db} = deps
  const all = await linksOf(db, matter.id)
  const label = t(all.length === 0 ? 'link.way.new' : 'link.way.another')
  const next = matter.state === 'ours' && matter.nature !== 'consumer' && !all.some(isLive)
  const first = may.keep && isSendable(matter) ? [{name: 'link', label, href: newLinkPath(matter.id), next}] : []
  if (all.length === 0) return {ways: first}
  const reader = {ability: caller.ability, accountId: caller.actor.accountId, today: deps.clock.today(), lang, t}
  const linkIds = all.map(({id}) => id)
  const entries = (await entriesOf(db, linkIds)).filter((entry) => !isInner(entry))
  const answers = entries.filter(({kind}) => kind === 'answer')
  const answerIds = answers.map(({id}) => id)
  const files = await filesForMany(deps, entrySubject, answerIds, t)
  const rows = await Promise.all(
    all.map(async (link) => {
      const approvalRequest = link.state === 'proposed' ? await pendingApproval(db, link.id) : undefined
      const links = actionsOf(link, matter, approvalRequest, reader).filter(
        ({name}) => name !== 'disclosed' && name !== 'revealed',
      )
      const isAnswered = link.state === 'answered' || link.state === 'checked'
      const last = (isAnswered ? answers : entries).find(({linkId}) => linkId === link.id)
      const {id, state, letter, agencyName, sentOn} = link
      const days = {sentOn, dueOn: state === 'sent' ? link.dueOn : null}
      const shown = {href: linkPath(id), badge: linkBadge(link, reader.today, t)}
      return {
        id,
        state,
        letter,
        agencyName,
        ...days,
        ...shown,
        last: last ? entryItem(last, files, t) : null,
        ways: links,
      }
    }),
  )
  const awaited = rows.flatMap(({ways: links, agencyName}) =>
    links
      .filter((link) => link.next)
      .map((link) => (rows.filter(isLive).length > 1 ? {...link, label: `${link.label} · ${agencyName}`} : link)),
  )
  const model = {links: rows.map((row) => ({...row, ways: row.ways.filter((link) => !link.next)}))}
  return {main: {view: 'damrongtham/link/_links', model, tab: 'links'}, ways: [...awaited, ...first]}
}

export const letterPanel: PanelsFor = async (deps, {ability}, of, lang) => {
  const {db} = deps
  const link = await links.one(db, ability, of.id)
  if (!link) return []
  const model = await letterModel(deps, link, await originOf(db, link), translator(lang))
  return [{view: 'damrongtham/link/_letter', model}]
}
