// The delivery history on a record's page, and failed deliveries on the sender's home page.
import {type Translate, translator} from '#core'
import {addMs} from '#lib'
import {readableRecords} from '#services/history'
import type {ReadTasks} from '#services/tasks'
import {bangkokDay} from '#thai'
import {callout, type PanelsFor} from '#web'
import {type Delivery, deliveriesOf, isUnderWay, stateOf, untaken} from './dispatch.store.ts'
import {dispatchPath, type Outgoing, withdrawalPath} from './dispatch.ts'
import {outgoingOf} from './outgoing.ts'

const tones = {waiting: 'info', sent: 'good', failed: 'attention', withdrawn: 'neutral'}

export const isOfEdition = (link: Delivery, {label, edition}: Outgoing): boolean =>
  link.label === label && link.edition === edition

/** The last mail to each recipient of a document. */
export const lastDeliveries = (links: readonly Delivery[], {name}: Outgoing): Delivery[] => [
  ...new Map(
    links.filter(({paper}) => paper === name).map((link) => [link.accountId ?? link.recipient, link]),
  ).values(),
]

export function deliveryRow(link: Delivery, t: Translate) {
  const {recipient, label, edition, recordedByName: sender, recordedAt: at, why, endedAt} = link
  const state = stateOf(link)
  const trouble = state === 'failed' ? (why === 'refused' ? 'refused' : 'other') : state === 'waiting' && why && 'again'
  return {
    recipient,
    state,
    badge: {tone: tones[state], label: t(`dispatch.state.${state}`)},
    by: t('dispatch.by', {label, edition, sender, at}),
    note: trouble
      ? t(`dispatch.why.${trouble}`)
      : state === 'sent' && endedAt
        ? t('dispatch.takenAt', {at: endedAt})
        : null,
    withdraw:
      state === 'waiting' || state === 'failed'
        ? withdrawalPath({subject: link.subject, id: link.subjectId}, link.id)
        : null,
  }
}

export const dispatchPanels: PanelsFor = async (deps, caller, of, lang) => {
  const [all, links] = await Promise.all([outgoingOf(deps, caller, of), deliveriesOf(deps.db, of)])
  const documents = all.filter(({over, name}) => !over || links.some(({paper}) => paper === name))
  if (documents.length === 0) return []
  const t = translator(lang)
  const rows = documents.map((paper) => {
    const last = lastDeliveries(links, paper)
    const behind = last.filter((link) => isUnderWay(link) && !isOfEdition(link, paper)).length
    const sent = last.filter((link) => stateOf(link) === 'sent' && isOfEdition(link, paper)).length
    return {
      label: paper.label,
      secret: paper.secret ?? false,
      href: paper.secret || paper.over ? null : dispatchPath(of, paper.name),
      behind: behind > 0 && !paper.over ? callout('attention', null, t('dispatch.behind', {behind})) : null,
      ways: last.map((link) => deliveryRow(link, t)),
      summary: t('dispatch.summary', {count: last.length, sent}),
      open: last.length <= 3 || last.some((link) => stateOf(link) === 'failed'),
    }
  })
  return [{view: 'dispatch/_panel', model: {papers: rows}}]
}

const shownForMs = 14 * 86_400_000
const patienceMs = 3_600_000

/** Tasks for the sender's mail that failed, or has waited for an hour. */
export const dispatchTasks: ReadTasks = async ({db, clock, modules}, {actor, ability}) => {
  const ago = (ms: number) => addMs(clock.now(), -ms)
  const links = (await untaken(db, {senderId: actor.accountId, since: ago(shownForMs)})).filter(
    (link) => stateOf(link) === 'failed' || (stateOf(link) === 'waiting' && link.recordedAt < ago(patienceMs)),
  )
  const readable = await readableRecords({db, modules}, ability, links)
  const stillHis = links.filter(({subjectId}) => readable.has(subjectId))
  return [...Map.groupBy(stillHis, ({href}) => href)].map(([href, some]) => ({
    label: {key: `dispatch.task.${some.some((link) => stateOf(link) === 'failed') ? 'failed' : 'waiting'}`},
    about: {key: 'dispatch.task.about', values: {label: some[0]?.label ?? '', count: some.length}},
    href: `${href}#dispatch`,
    cameOn: bangkokDay(some[0]?.recordedAt ?? clock.now()),
  }))
}
