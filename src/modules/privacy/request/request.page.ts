import {type Action, type Caller, can, canSome, type Deps, translator} from '#core'
import {shortIdCode} from '#lib'
import {officialPath} from '#modules/personnel'
import {bangkokDay, type Day, formatDay, type Lang} from '#thai'
import {buildPager, callout, pageHead, withQuery} from '#web'
import {loadDataRequestDueDateCalculator, requireOwnProvinceId} from '../law.ts'
import {type PrivacyCardBuilder, privacyCrumb} from '../privacy.ts'
import {canWithdrawDataRequest} from './request.actions.ts'
import {dataRequests, listOpenDataRequests, listPendingFileCorrections} from './request.store.ts'
import {
  dataRequestPath,
  getDataCopyDownloadDeadline,
  isDataCopyDownloadable,
  ownDataRequestLinks,
  type RequestTable,
  requestBadge,
  requestSubject,
  requestsPath,
} from './request.ts'

const pageSize = 50

const toListItem = (row: RequestTable, today: Day, lang: Lang, t = translator(lang)) => ({
  href: dataRequestPath(row.id) as string | null,
  name: row.applicant,
  kind: t(`dataRequest.kind.${row.kind}`),
  receivedOn: row.receivedOn,
  dueOn: row.dueOn,
  badge: requestBadge(row, today, t),
})

/**
 * Lists officials' pending requests to correct their personnel files, which have the same deadline as data subject
 * requests. The content is omitted, because only HR may read it.
 */
async function correctionItems(deps: Deps, {ability}: Caller, lang: Lang) {
  if (!canSome(ability, 'record', requestSubject)) return []
  const {db} = deps
  const t = translator(lang)
  const dueOf = await loadDataRequestDueDateCalculator(deps, db)
  return (await listPendingFileCorrections(db, await requireOwnProvinceId(db))).map(
    ({askedByName: name, askedAt, state}) => {
      const receivedOn = bangkokDay(askedAt)
      const dueOn = dueOf(receivedOn)
      const badge = requestBadge({state, dueOn}, deps.clock.today(), t)
      return {href: null, name, kind: t('dataRequest.atHr'), receivedOn, dueOn, badge}
    },
  )
}

export const buildPendingDataRequestsCard: PrivacyCardBuilder = async (deps, caller, lang) => {
  if (!canSome(caller.ability, 'know', requestSubject)) return null
  const t = translator(lang)
  const today = deps.clock.today()
  const rows = (await listOpenDataRequests(deps.db, caller.ability)).filter(({state}) => state === 'waiting')
  const waiting = [...rows.map((row) => toListItem(row, today, lang)), ...(await correctionItems(deps, caller, lang))]
  const items = waiting
    .sort((one, other) => one.dueOn.localeCompare(other.dueOn))
    .slice(0, 10)
    .map(({name, kind, dueOn, href, badge}) => ({
      label: `${name} ${kind}`,
      note: t('dataRequest.due', {day: dueOn}),
      href: href ?? requestsPath,
      tone: badge.tone,
    }))
  return {
    title: t('dataRequest.many'),
    lead: t('dataRequest.card', {waiting: waiting.length}),
    href: requestsPath,
    items,
  }
}

/** Builds the list page: all unanswered requests, then the answered requests, newest first. */
export async function requestsPage(deps: Deps, caller: Caller, before: string | null, lang: Lang) {
  const {ability, actor} = caller
  const t = translator(lang)
  const today = deps.clock.today()
  const all = dataRequests.all(deps.db, ability)
  const waiting = before ? [] : await all.where('state', '=', 'waiting').orderBy('dueOn').execute()
  const answered = await all
    .where('state', '<>', 'waiting')
    .$if(before !== null, (query) => query.where('id', '<', before ?? ''))
    .orderBy('id', 'desc')
    .limit(pageSize + 1)
    .execute()
  const items = (rows: RequestTable[]) => rows.map((row) => toListItem(row, today, lang))
  const next = answered.length > pageSize ? withQuery(requestsPath, {before: answered[pageSize - 1]?.id}) : null
  return {
    ...pageHead(t('dataRequest.many'), privacyCrumb(t)),
    record: canSome(ability, 'record', requestSubject) ? `${requestsPath}/new` : null,
    own: actor.officialId && {...ownDataRequestLinks(actor.officialId), all: null},
    rows: [
      ...items(waiting),
      ...(before ? [] : await correctionItems(deps, caller, lang)),
      ...items(answered.slice(0, pageSize)),
    ],
    pager: buildPager(before && requestsPath, next),
  }
}

export function requestPage(row: RequestTable, {ability}: Caller, today: Day, lang: Lang) {
  const t = translator(lang)
  const path = dataRequestPath(row.id)
  const until = getDataCopyDownloadDeadline(row)
  const may = (action: Action<'DataRequest'>) => can(ability, action, requestSubject, row)
  const link = (name: string, href: string, next = false) => ({label: t(`dataRequest.way.${name}`), href, next})
  const day = (on: Day | null) => on && formatDay(on, lang, 'long')
  const card = (title: string, values: Record<string, string | null>) => ({
    title: t(title),
    facts: Object.entries(values).flatMap(([name, value]) =>
      value ? {label: t(`dataRequest.field.${name}`), value} : [],
    ),
  })
  const {applicant, contact, identifiedBy, words: wording, answer, letter, officialId} = row
  const waits = row.state === 'waiting'
  const channel = t(`dataRequest.channel.${row.channel}`)
  const badge = requestBadge(row, today, t)
  const copy = until && t(`dataRequest.copy.${isDataCopyDownloadable(row, today) ? row.channel : 'over'}`, {day: until})
  const text = waits ? t('dataRequest.due', {day: row.dueOn}) : copy
  const title = t(`dataRequest.kind.${row.kind}`)
  return {
    ...pageHead(title, privacyCrumb(t), {label: t('dataRequest.many'), href: requestsPath}),
    badge,
    callout: text && callout(waits ? badge.tone : 'info', null, text),
    ways: [
      ...(waits && may('answer') ? [link('answer', `${path}/answer`, true)] : []),
      ...(waits && may('answer') && may('copy') && officialId ? [link('file', officialPath(officialId))] : []),
      ...(row.state !== 'withdrawn' && may('redate') ? [link('receipt', `${path}/receipt`)] : []),
      ...(isDataCopyDownloadable(row, today) && may('copy')
        ? [link('zip', `${path}/copy/zip`, true), link('copy', `${path}/copy`)]
        : []),
      ...(row.answeredOn ? [link('letter', `${path}/letter`)] : []),
      ...(canWithdrawDataRequest(ability, row)
        ? [link(waits ? 'withdrawal' : 'answerWithdrawal', `${path}/withdrawal`)]
        : []),
    ],
    cards: [
      card('dataRequest.one', {
        code: shortIdCode(row.id),
        applicant,
        contact,
        identifiedBy,
        channel,
        receivedOn: day(row.receivedOn),
        words: wording,
      }),
      card('dataRequest.outcome', {answeredOn: day(row.answeredOn), letter, answer, copiedOn: day(row.copiedOn)}),
    ].filter(({facts}) => facts.length > 0),
  }
}
