import {can, type Translate} from '#core'
import {formatDay, fullName} from '#thai'
import {confirmButton, type PageViewerContext, pageHead} from '#web'
import {auditorPath} from '../../planning/auditor/auditor.ts'
import {engagementBadge} from '../engagement/engagement.page.ts'
import {formatEngagementAgencies} from '../engagement/engagement.store.ts'
import {engagementPath, engagementsPath, isEngagementClosedOrCancelled} from '../engagement/engagement.ts'
import type {EngagementDetailRow} from '../engagement/engagement-file.store.ts'
import {engagementTabs} from '../engagement/engagement-tabs.page.ts'
import {type ImpairmentRowContext, impairmentRows, possibleConflictRow} from './impairment.page.ts'
import type {Impairment} from './impairment.ts'
import {countMemberUnfinishedWork, type TeamPageData, type UnfinishedWorkCounts} from './read-team.ts'
import {isMembershipActiveOn, isMembershipActiveOnOrAfter, teamPath} from './team.ts'

/**
 * Builds the page of an engagement's audit team. It shows the members, any threats to their independence (impairments),
 * and the external reviewers.
 */
export function teamPage(
  read: TeamPageData & {mayAffirm: boolean},
  conflictedIds: ReadonlySet<string>,
  ownId: string | null,
  reader: PageViewerContext,
) {
  const {engagement, file, auditors, impairments} = read
  const {ability, t} = reader
  const path = teamPath(engagement.id)
  const open = !isEngagementClosedOrCancelled(engagement)
  const heads = can(ability, 'lead', 'Engagement', engagement)
  const leads = open && heads
  const declares = open && can(ability, 'declare', 'Impairment', {officialId: ownId, unitId: engagement.unitId})
  const place: ImpairmentRowContext = {engagement, address: path, open, ownId}
  return {
    ...pageHead(
      t('team.title'),
      {label: t('engagement.many'), href: engagementsPath},
      {label: engagement.title, href: engagementPath(engagement.id)},
    ),
    tabs: engagementTabs(engagement, reader, 'team'),
    badge: engagementBadge(engagement, t),
    lead: [engagement.title, formatEngagementAgencies(engagement)].join(' · '),
    notices: buildBarredNotices(read, reader),
    members: buildMemberRows(read, leads, reader),
    assign: leads ? `${path}/members/new` : null,
    inspects: auditors.length > 0,
    independence: auditors.map((auditor) => ({
      name: fullName(auditor),
      href: auditorPath(auditor.id),
      own: auditor.id === ownId,
      impairments: [
        ...impairmentRows(
          impairments.filter(({officialId}) => officialId === auditor.id),
          place,
          reader,
        ),
        ...(conflictedIds.has(auditor.id) ? [possibleConflictRow(t)] : []),
      ],
    })),
    affirm:
      declares && read.mayAffirm
        ? confirmButton(
            {action: `${path}/affirmation`, label: t('stage.independence.label'), what: t('stage.independence.text')},
            t,
          )
        : null,
    declare: declares ? `${path}/impairments/new` : null,
    peers: [...file.small.peer].reverse().map((peer) => peerRow(peer, heads ? path : null, reader)),
    namePeer: leads ? `${path}/peers/new` : null,
  }
}

const isNow = ({fromDay, toDay}: EngagementDetailRow, today: string) =>
  isMembershipActiveOn({fromDay: fromDay ?? '', toDay}, today)

/** Builds the notice that names the current members who are barred by an impairment and must leave the team. */
function buildBarredNotices({file, impairments}: TeamPageData, {today, t}: PageViewerContext) {
  const barred = new Set(impairments.filter(({bars}: Impairment) => bars).map(({officialId}) => officialId))
  const names = file.small.member
    .filter((member) => isNow(member, today) && barred.has(member.who ?? ''))
    .map(({whoName}) => whoName ?? '')
  if (names.length === 0) return []
  return [
    {
      tone: 'attention',
      title: t('team.mustLeave', {count: names.length}),
      text: t('team.mustLeaveText'),
      items: names.map((text) => ({text, href: '#independence'})),
    },
  ]
}

/** Builds the team's rows: current members first, then future members, then former members. */
function buildMemberRows(read: TeamPageData, leads: boolean, {lang, today, t}: PageViewerContext) {
  const {member} = read.file.small
  const path = teamPath(read.engagement.id)
  const rank = (each: EngagementDetailRow) =>
    isNow(each, today) ? 0 : isMembershipActiveOnOrAfter(each, today) ? 1 : 2
  const sorted = [...member].sort((a, b) => rank(a) - rank(b) || Number(b.more === 'lead') - Number(a.more === 'lead'))
  const stays = new Set(member.filter((each) => isMembershipActiveOnOrAfter(each, today)).map(({who}) => who))
  return sorted.map((each) => {
    const at = rank(each)
    const {id, who, whoName, more, words: text, fromDay, toDay, version} = each
    const left =
      at === 2 && !stays.has(who) ? describeUnfinishedWork(countMemberUnfinishedWork(read, who ?? '', today), t) : []
    return {
      id,
      name: whoName ?? '',
      role: t(`team.role.${more}`),
      fromDay,
      toDay,
      state: [
        {label: t('team.state.on'), tone: 'good'},
        {label: t('team.state.toCome'), tone: 'info'},
        {label: t('team.state.left'), tone: 'neutral'},
      ][at],
      reason: text,
      affirmedOn: read.affirmed.get(who ?? '') ?? null,
      leftOpen: left.length > 0 ? t('team.leftOpen', {what: left.join(' · ')}) : null,
      lead:
        leads && at === 0 && more !== 'lead'
          ? confirmButton(
              {
                action: `${path}/members/${id}/lead`,
                label: t('team.makeLead'),
                what: t('team.makeLeadWhat', {name: whoName ?? '', day: formatDay(today, lang, 'long')}),
                ...(version === null ? {} : {version}),
              },
              t,
            )
          : null,
      removal: leads && at < 2 && (toDay === null || text === null) ? `${path}/members/${id}/removal` : null,
      correct: leads ? `${path}/members/${id}/correction` : null,
      mistake: leads ? `${path}/members/${id}/mistake` : null,
    }
  })
}

export const describeUnfinishedWork = (left: UnfinishedWorkCounts, t: Translate): string[] =>
  (['procedures', 'papers', 'slots'] as const)
    .filter((kind) => left[kind] > 0)
    .map((kind) => t(`team.open.${kind}`, {count: left[kind]}))

function peerRow(peer: EngagementDetailRow, path: string | null, {today, t}: PageViewerContext) {
  const {id, whoName, words: text, more: reason, fromDay, toDay} = peer
  const at =
    reason !== null ? 'over' : isNow(peer, today) ? 'on' : isMembershipActiveOnOrAfter(peer, today) ? 'toCome' : 'over'
  return {
    name: whoName ?? '',
    office: text ?? '',
    reason,
    fromDay,
    toDay,
    state: {label: t(`team.peer.${at}`), tone: at === 'on' ? 'good' : at === 'toCome' ? 'info' : 'neutral'},
    end: path !== null && at !== 'over' ? `${path}/peers/${id}/end` : null,
    mistake: path && `${path}/peers/${id}/mistake`,
  }
}
