import {type Ability, type Action, type Caller, can, canSome, type Deps, translator} from '#core'
import {shortIdCode} from '#lib'
import {officialPath} from '#modules/personnel'
import {bangkokDay, type Day, formatDay, type Lang} from '#thai'
import {callout, pageHead} from '#web'
import {loadDataRequestDueDateCalculator, requireOwnProvinceId} from '../law.ts'
import {type PrivacyCardBuilder, privacyCrumb} from '../privacy.ts'
import {canWithdrawDataRequest} from './request.actions.ts'
import {listOpenDataRequests, listPendingFileCorrections} from './request.store.ts'
import {
  dataRequestPath,
  getDataCopyDownloadDeadline,
  isDataCopyDownloadable,
  type RequestTable,
  requestBadge,
  requestSubject,
  requestsPath,
} from './request.ts'

/** A request, or a pending correction of a personnel file (`file`), which has no page here and so no ID. */
export type ListedDataRequest = Pick<
  RequestTable,
  'applicant' | 'channel' | 'receivedOn' | 'dueOn' | 'state' | 'answeredOn'
> & {
  id: string | null
  kind: RequestTable['kind'] | 'file'
}

/**
 * Lists officials' pending requests to correct their personnel files, which have the same deadline as data subject
 * requests. The content is omitted, because only HR may read it.
 */
export async function listFileCorrectionRows(deps: Deps, ability: Ability): Promise<ListedDataRequest[]> {
  if (!canSome(ability, 'record', requestSubject)) return []
  const {db} = deps
  const dueOf = await loadDataRequestDueDateCalculator(deps, db)
  return (await listPendingFileCorrections(db, await requireOwnProvinceId(db))).map(({askedByName, askedAt}) => {
    const receivedOn = bangkokDay(askedAt)
    const days = {receivedOn, dueOn: dueOf(receivedOn), answeredOn: null}
    return {id: null, applicant: askedByName, kind: 'file', channel: 'page', state: 'waiting', ...days}
  })
}

export const buildPendingDataRequestsCard: PrivacyCardBuilder = async (deps, caller, lang) => {
  if (!canSome(caller.ability, 'know', requestSubject)) return null
  const t = translator(lang)
  const today = deps.clock.today()
  const rows = (await listOpenDataRequests(deps.db, caller.ability)).filter(({state}) => state === 'waiting')
  const waiting = [...rows, ...(await listFileCorrectionRows(deps, caller.ability))]
  const items = waiting
    .sort((one, other) => one.dueOn.localeCompare(other.dueOn))
    .slice(0, 10)
    .map((row) => ({
      label: `${row.applicant} ${t(`dataRequest.kind.${row.kind}`)}`,
      note: t('dataRequest.due', {day: row.dueOn}),
      href: row.id ? dataRequestPath(row.id) : requestsPath,
      tone: requestBadge(row, today, t).tone,
    }))
  return {
    title: t('dataRequest.many'),
    lead: t('dataRequest.card', {waiting: waiting.length}),
    href: requestsPath,
    items,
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
