import {type Caller, type Deps, type Translate, translator} from '#core'
import type {FileView} from '#services/files'
import {fullName, type Lang} from '#thai'
import {confirmButton, type Panel, pageHead} from '#web'
import {officialPath} from '../official/official.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {correctionRequestsPath, parseRequestedChanges, requestCorrectionFormPath} from './correction-request.ts'
import {type CorrectionRequestRow, listCorrectionRequests} from './owner.store.ts'
import {formatFileSectionName, formatRequestedFieldLabel, formatRequestedValue} from './request.page.ts'
import type {CertificationTable} from './tables.ts'

const tones = {waiting: 'attention', accepted: 'good', refused: 'neutral'} as const

const stateBadge = (state: string, t: Translate) => ({
  label: t(`entry.owner.state.${state}`),
  tone: tones[state as keyof typeof tones],
})

type RequestItemContext = {
  files: readonly FileView[]
  /** Whether the user may answer the request. */
  answers: boolean
  /** Whether the entry that the request concerns has been removed. */
  gone: boolean
}

export const buildCorrectionRequestItem = (
  row: CorrectionRequestRow,
  {files, answers, gone}: RequestItemContext,
  t: Translate,
) => ({
  id: row.id,
  name: fullName(row),
  official: officialPath(row.officialId),
  about: formatFileSectionName(row.about, t),
  request: row.request,
  asked: Object.entries(parseRequestedChanges(row.asked)).map(([field, {was, wanted}]) => ({
    label: formatRequestedFieldLabel(row.about, field, t),
    was: was === '' ? null : formatRequestedValue(row.about, field, was, t),
    wanted: wanted === '' ? t('layout.none') : formatRequestedValue(row.about, field, wanted, t),
  })),
  askedAt: row.askedAt,
  state: stateBadge(row.state, t),
  answer: row.answer,
  answered:
    row.answeredAt === null ? null : t('entry.owner.answered', {at: row.answeredAt, name: row.answeredByName ?? ''}),
  files,
  anchor: `request-${row.id}`,
  reopening: answers && row.state !== 'waiting' ? `${correctionRequestsPath}/${row.id}/reopening` : null,
  ways: answers && row.state === 'waiting' ? actionsOf(row, gone, t) : null,
})

/** Builds the links for answering a request: a prefilled correction form, removal of the entry, or a written reply. */
function actionsOf(row: CorrectionRequestRow, gone: boolean, t: Translate) {
  const isEntry = row.entryId !== null
  return {
    correction: gone ? null : requestCorrectionFormPath(row),
    removal: isEntry && !gone ? {label: t('entry.remove'), href: requestCorrectionFormPath(row, 'removal')} : null,
    answer: `${correctionRequestsPath}/${row.id}/answer`,
  }
}

type Items = ReturnType<typeof buildCorrectionRequestItem>[]
type Owner = {
  row: OfficialRow
  certified: CertificationTable | undefined
  changes: number
  looks: {at: string; what: string; who: string}[]
  requests: Items
  panels: Panel[]
}

/**
 * Builds the page on which officials certify their own file and see its access log and their requests (`GET
 * /personnel/officials/:id/owner`).
 */
export function fileOwnerPage({row, certified, changes, looks, requests, panels}: Owner, t: Translate) {
  const path = officialPath(row.id)
  return {
    ...pageHead(t('entry.owner.title'), {label: fullName(row), href: path}),
    certified: certified
      ? t('entry.owner.certified', {day: certified.certifiedOn, count: changes})
      : t('entry.owner.notCertified'),
    uncertify: certified ? `${path}/certifications/${certified.id}/withdrawal` : null,
    certify: confirmButton(
      {
        action: `${path}/certification`,
        label: t('entry.owner.certify'),
        what: t('entry.owner.certifyWhat'),
        follows: [t('entry.owner.certifyFollows')],
      },
      t,
    ),
    ask: `${path}/correction-requests/new`,
    looks,
    requests,
    panels,
  }
}

/** Builds HR's inbox of officials' requests to correct their personnel files. */
export const correctionRequestsPage = (items: Items, t: Translate) => ({
  ...pageHead(t('entry.owner.inbox')),
  lead: t('entry.owner.inboxLead'),
  items,
  empty: {why: t('entry.owner.noRequests'), todo: null, action: null},
})

/** The number of correction requests, with their answers, shown in an official's own personnel file. */
const maxShownRequests = 3

export async function ownCorrectionRequestsPanel(
  {db}: Pick<Deps, 'db'>,
  {ability, actor}: Pick<Caller, 'ability' | 'actor'>,
  officialId: string,
  lang: Lang,
): Promise<Panel[]> {
  if (actor.officialId !== officialId) return []
  const t = translator(lang)
  const rows = await listCorrectionRequests(db, ability, officialId, maxShownRequests)
  const items = rows.map((row) => ({
    about: formatFileSectionName(row.about, t),
    state: stateBadge(row.state, t),
    answer: row.answer,
  }))
  const href = `${officialPath(officialId)}/owner`
  return items.length === 0 ? [] : [{view: 'personnel/owner/_own', model: {items, href}}]
}
