// The list of everything that the reader's office has out for signature: open approval requests, letters that were
// printed for signing, and the other documents that modules declare as waiting.
import {type Caller, type Deps, listDeclaredDocuments, listEnabledModules, type Translate, translator} from '#core'
import type {Message} from '#lib'
import {listUnsignedLetters, maxDaysOutForSignature, type UnsignedLetter} from '#services/documents'
import type {Day, Lang} from '#thai'
import {buildPager, pageHead, withQuery} from '#web'
import {listRecordDecisions} from './decision.store.ts'
import {batchSigningPath, decisionPath, loadApprovalKinds} from './decision.ts'
import {buildInboxTabs, inboxListPath} from './inbox.page.ts'
import {inboxPageSize, listAllWaitingRequests, listOpenOfficeRequests} from './inbox.store.ts'
import {listPaperEntryOptions} from './paper-list.ts'

/** A document that waits for its signed paper or its number. `kind` and `at` are message keys. */
export type WaitingDocument = {
  id: string
  title: Message
  kind: string
  /** The office that has the document. */
  at: string
  since: Day | null
  awaits: 'signature' | 'number'
  href: string
  /** The form that records the signature or the number. */
  form: string
}

declare module '#core' {
  interface DocumentDeclaration {
    /**
     * Lists the documents of this kind whose signature or number the caller may record. Open approval requests and
     * printed letters are listed without it.
     */
    waiting?(deps: Deps, caller: Caller): Promise<WaitingDocument[]>
  }
}

type Row = Omit<WaitingDocument, 'title' | 'at' | 'awaits'> & {
  title: string
  at: string | null
  state: string
  /** Null except for an approval request, which can be put into a signature folder. */
  request: {proposedBy: string; isOwn: boolean} | null
}

async function listRequestRows({db, modules}: Deps, {ability}: Caller, t: Translate): Promise<Row[]> {
  const kinds = await loadApprovalKinds(modules)
  const own = await listOpenOfficeRequests(db, ability)
  const ownIds = new Set(own.map(({id}) => id))
  const others = (await listAllWaitingRequests(db, ability, 'record')).filter(({id}) => !ownIds.has(id))
  return [...own, ...others].map(({id, matter, title, office, kind, sinceOn, proposedOn, proposedByName}) => ({
    id,
    title,
    kind: t(kinds.get(matter)?.label ?? 'decision.nav'),
    at: t(`decision.office.${office}`),
    since: sinceOn ?? proposedOn,
    state: t(`decision.kind.${kind}`),
    href: decisionPath(id),
    form: `${decisionPath(id)}/paper`,
    request: {proposedBy: proposedByName, isOwn: ownIds.has(id)},
  }))
}

/** Whether an approval request has taken the place of a printout: it is open, or has ended since the printing. */
async function isSubmittedSincePrinting({db, modules}: Deps, {kind, subjectId, printedAt}: UnsignedLetter) {
  if (!printedAt) return false
  for (const {name, approval, template} of listDeclaredDocuments(modules)) {
    if (!approval || (await template?.())?.name !== kind) continue
    const requests = await listRecordDecisions(db, (await approval()).subject, subjectId)
    return requests.some((each) => each.matter === name && (each.closedAt ?? printedAt) >= printedAt)
  }
  return false
}

async function listLetterRows(deps: Deps, caller: Caller, lang: Lang): Promise<Row[]> {
  const t = translator(lang)
  const rows: Row[] = []
  for (const letter of await listUnsignedLetters(deps, caller, lang)) {
    if (await isSubmittedSincePrinting(deps, letter)) continue
    const {id, title, label, recordName, signer, since, printedAt, href, form} = letter
    const state = t(printedAt ? 'decision.out.printed' : 'decision.out.unnumbered')
    rows.push({
      id,
      title: title ?? t('decision.out.secret'),
      kind: [label && t(label), recordName].filter(Boolean).join(' · '),
      at: signer,
      since,
      state,
      href,
      form,
      request: null,
    })
  }
  return rows
}

async function listDeclaredRows(deps: Deps, caller: Caller, t: Translate): Promise<Row[]> {
  const documents = listDeclaredDocuments(listEnabledModules(deps, caller))
  const found = await Array.fromAsync(documents, ({waiting}) => waiting?.(deps, caller) ?? [])
  return found.flat().map(({title, kind, at, awaits, ...row}) => ({
    ...row,
    title: t(title.key, title.values),
    kind: t(kind),
    at: t(at),
    state: t(`decision.out.awaits.${awaits}`),
    request: null,
  }))
}

/** A row's place in the list. A page begins after such a place, even if that row has been signed since. */
const sortKey = ({since, id}: Row): string => `${since ?? '0'}.${id}`

export async function outForSignaturePage(deps: Deps, caller: Caller, lang: Lang, after: string | null) {
  const t = translator(lang)
  const all = [
    ...(await listRequestRows(deps, caller, t)),
    ...(await listLetterRows(deps, caller, lang)),
    ...(await listDeclaredRows(deps, caller, t)),
  ].sort((one, other) => (sortKey(one) < sortKey(other) ? -1 : 1))
  const rest = all.filter((row) => after === null || sortKey(row) > after)
  const items = rest.slice(0, inboxPageSize)
  const last = items.at(-1)
  const path = inboxListPath('paper')
  const next = last && items.length < rest.length ? withQuery(path, {after: sortKey(last)}) : null
  const requests = items.flatMap(({request}) => request ?? [])
  // The front office may not read the requests, so it cannot print them.
  const print = requests.some(({isOwn}) => isOwn) ? `${batchSigningPath}/print` : null
  return {
    ...pageHead(t('decision.navPaper')),
    lead: t('decision.list.paperLead'),
    tabs: buildInboxTabs('paper', caller, t),
    items,
    next,
    total: all.length,
    pager: buildPager(after === null ? null : path, next),
    folder: requests.length > 1 ? {record: batchSigningPath, print} : null,
    empty: {
      why: t('decision.list.paperNone'),
      todo: t('decision.list.paperNoneTodo', {days: maxDaysOutForSignature}),
      action: null,
    },
    otherPapers: await listPaperEntryOptions(deps, caller, t),
  }
}
