// The way of a record's papers on its page, and what failed on the sender's first page.
import {type Module, type Translate, translator} from '#core'
import {bangkokDay} from '#thai'
import type {PanelsFor} from '#web'
import {stateOf, untaken, type Way, waysOf} from './dispatch.store.ts'
import {dispatchPath, type Outgoing} from './dispatch.ts'
import {outgoingOf} from './outgoing.ts'

const tones = {waiting: 'info', sent: 'good', failed: 'attention'}

export const isOfEdition = (way: Way, {label, edition}: Outgoing): boolean =>
  way.label === label && way.edition === edition

/** The last mail to each recipient of a paper. */
export const lastWays = (ways: readonly Way[], {name}: Outgoing): Way[] => [
  ...new Map(ways.filter(({paper}) => paper === name).map((way) => [way.accountId ?? way.recipient, way])).values(),
]

export function wayLine(way: Way, t: Translate) {
  const {recipient, label, edition, recordedByName: sender, recordedAt: at, why, endedAt} = way
  const state = stateOf(way)
  const trouble = state === 'failed' ? (why === 'refused' ? 'refused' : 'other') : state === 'waiting' && why && 'again'
  return {
    recipient,
    state,
    badge: {tone: tones[state], label: t(`dispatch.state.${state}`)},
    by: t('dispatch.by', {label, edition, sender, at}),
    note: trouble ? t(`dispatch.why.${trouble}`) : endedAt && t('dispatch.takenAt', {at: endedAt}),
  }
}

export const dispatchPanels: PanelsFor = async (deps, caller, of, lang) => {
  const [all, ways] = await Promise.all([outgoingOf(deps, caller, of), waysOf(deps.db, of)])
  const papers = all.filter(({over, name}) => !over || ways.some(({paper}) => paper === name))
  if (papers.length === 0) return []
  const t = translator(lang)
  const lines = papers.map((paper) => {
    const last = lastWays(ways, paper)
    const behind = last.filter((way) => stateOf(way) !== 'failed' && !isOfEdition(way, paper)).length
    const sent = last.filter((way) => stateOf(way) === 'sent' && isOfEdition(way, paper)).length
    return {
      label: paper.label,
      secret: paper.secret ?? false,
      href: paper.secret || paper.over ? null : dispatchPath(of, paper.name),
      behind:
        behind > 0 && !paper.over
          ? {tone: 'attention', title: null, text: t('dispatch.behind', {behind}), items: []}
          : null,
      ways: last.map((way) => wayLine(way, t)),
      summary: t('dispatch.summary', {count: last.length, sent}),
      open: last.length <= 3 || last.some((way) => stateOf(way) === 'failed'),
    }
  })
  return [{view: 'dispatch/_panel', model: {papers: lines}}]
}

const [toldForMs, patienceMs] = [14 * 86_400_000, 3_600_000]

/** A mail that failed, or has waited for an hour. */
export const dispatchTasks: NonNullable<Module['tasks']> = async ({db, clock}, {actor}) => {
  const ago = (ms: number) => new Date(Date.parse(clock.now()) - ms).toISOString()
  const ways = (await untaken(db, actor.accountId ?? '', ago(toldForMs))).filter(
    (way) => stateOf(way) === 'failed' || (stateOf(way) === 'waiting' && way.recordedAt < ago(patienceMs)),
  )
  return [...Map.groupBy(ways, ({href}) => href)].map(([href, some]) => ({
    label: {key: `dispatch.task.${some.some((way) => stateOf(way) === 'failed') ? 'failed' : 'waiting'}`},
    about: {key: 'dispatch.task.about', values: {label: some[0]?.label ?? '', count: some.length}},
    href: `${href}#dispatch`,
    dueOn: null,
    cameOn: bangkokDay(some[0]?.recordedAt ?? clock.now()),
  }))
}
