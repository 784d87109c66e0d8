import {type Caller, canSome, type Deps, type Module} from '#core'
import type {Message} from '#lib'
import {type BriefingContribution, buildOverviewCard, literalMessage, maxBriefingLines} from '#services/briefing'
import {decisionPath, decisionsPath, loadApprovalKinds} from './decision.ts'
import {countWaitingRequests, listWaitingRequests} from './inbox.store.ts'

/**
 * Builds the briefing section with the requests that have waited longest for the caller's signature. Confidential
 * requests have no title, because others may see a printed briefing or an open Today page.
 */
export async function buildSignatureBriefing({db, modules}: Deps, {ability}: Caller): Promise<BriefingContribution[]> {
  const [{count}, rows, kinds] = await Promise.all([
    countWaitingRequests(db, ability),
    listWaitingRequests(db, ability, null),
    loadApprovalKinds(modules),
  ])
  const isSecret = (matter: string, id: string) => kinds.get(matter)?.secrecy ?? kinds.get(matter)?.isSecret?.(db, id)
  const since = ({sinceOn, proposedOn}: (typeof rows)[number]) => sinceOn ?? proposedOn
  const oldest = rows.toSorted((one, other) => since(one).localeCompare(since(other))).slice(0, maxBriefingLines)
  const items = oldest.map(async ({id, matter, subjectId, title, sinceOn, proposedOn}) => ({
    text: (await isSecret(matter, subjectId)) ? {key: 'monday.secret'} : literalMessage(title),
    note: {key: 'monday.since', values: {day: sinceOn ?? proposedOn}},
    href: decisionPath(id),
  }))
  return [
    {
      part: 'sign',
      count: Number(count),
      list: 'monday.list.papers',
      href: decisionsPath,
      lines: await Promise.all(items),
    },
  ]
}

const maxOverviewRows = 3

export const pendingSignatureOverviewCards: NonNullable<Module['overview']> = async (deps, {ability, t}, caller) => {
  if (!canSome(ability, 'decide', 'DecisionStep')) return []
  const translateMessage = ({key, values}: Message) => t(key, values)
  return (await buildSignatureBriefing(deps, caller)).map(({count, href, lines}) =>
    buildOverviewCard({
      id: 'sign',
      title: t('overview.sign.title', {count}),
      href,
      rows: lines.slice(0, maxOverviewRows).map((row) => ({
        label: translateMessage(row.text),
        note: translateMessage(row.note),
        href: row.href,
        isLate: false,
      })),
      note: count === 0 ? {label: t('overview.sign.none'), href: null} : null,
      isWide: true,
    }),
  )
}
