import type {Deps, Reader, Tx} from '#core'
import {conflict, idsOf, invalid} from '#lib'
import {categories, type Handed, lineOfCommand, takeFromCentre} from '#modules/integrity'
import {filesOfRecord, filesOfRecords, removeFile, uploadsFrom} from '#services/files'
import {type Day, formatDay} from '#thai'
import {field, type Versioned} from '#web'
import {isSettled} from '../concern/concern.actions.ts'
import {barsOf} from '../concern/concern.store.ts'
import {disputeOf} from '../consumer/consumer.store.ts'
import {actDayField} from '../desk/matter-form.ts'
import {visits, visitsOf} from '../field/visit.store.ts'
import {describeVisit} from '../field/visit.ts'
import {filesIn} from '../hiding/hiding.actions.ts'
import {emptyLetters, letterSubjectIds, originalsOf} from '../letters/letters.store.ts'
import {entriesOf, linksOf} from '../link/link.store.ts'
import {placeOf} from '../matter/matter.page.ts'
import {matters, notes, notesOf, petitionerOf, petitioners} from '../matter/matter.store.ts'
import {answerClock, matterNumber} from '../matter/matter.ts'
import {identityOf, noIdentity, petitionerSubject} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {taken, takenAt} from '../mobile/outing.store.ts'
import {validateActDay} from '../report/standing.store.ts'
import {joinedTo, tellings, tellingsOf} from '../telling/telling.store.ts'
import {thai} from '../telling/telling.ts'
import {handovers} from './handover.store.ts'
import {mayHandOver} from './handover.ts'

export const handoverFields = {
  against: field.textarea(1000, {label: 'handover.against', help: 'handover.againstHelp', rows: 2}),
  category: field.radios(categories, 'docket.category', {label: 'docket.field.category'}),
  named: field.checkboxes(lineOfCommand, 'docket.desk', {
    label: 'intake.field.named',
    help: 'intake.help.named',
    optional: true,
  }),
  handedOn: actDayField('matter.field.handedOn'),
}
type Handover = Omit<Versioned<typeof handoverFields>, 'handedOn'> & {handedOn?: Day | null}

const emptied = {
  state: 'handed-over',
  title: '',
  what: '',
  searchText: '',
  nature: 'complaint',
  topic: null,
  importance: null,
  urgent: 0,
  district: null,
  subdistrict: null,
  spot: null,
  petitionerKind: 'secret',
  replyWay: 'none',
  mayShare: 0,
  agencyId: null,
  joinedToId: null,
  aboutId: null,
} as const

/**
 * Hands a matter, and the matters joined to it, over to HR as a new docket, and erases their content at the centre.
 * @throws Refusal not-found; forbidden; conflict
 */
export async function handOver(tx: Tx, deps: Deps, id: string, {version, ...input}: Handover): Promise<void> {
  const matter = await matters.lockForUpdate(tx, id, 'edit', version)
  if (!mayHandOver(matter)) throw conflict('handover.problem.notNow')
  const all = [await contentOf(tx, deps, matter)]
  for (const joined of await joinedTo(tx.db, id))
    all.push(await contentOf(tx, deps, await matters.locked(tx, joined.id, null)))
  const handedOn = input.handedOn ?? tx.today
  for (const {row} of all) {
    const problems = await validateActDay(tx, row, 'handedOn', handedOn)
    if (problems.length > 0) throw invalid(problems)
  }
  const bars = (await barsOf(tx.db, id)).filter(isSettled)
  const people = bars.filter(({accountId, officialId}) => (accountId ?? officialId) !== null)
  const {docketId, complainantIds} = await takeFromCentre(tx, deps, {
    ...input,
    handedOn,
    named: lineOfCommand.filter((desk) => input.named.includes(desk) || bars.some(({post}) => post === desk)),
    barred: [...new Map(people.map((bar) => [bar.accountId ?? bar.officialId, bar])).values()],
    unitId: matter.unitId,
    number: matterNumber(matter),
    centreOn: answerClock(matter).from,
    toldOn: answerClock(matter).toldOn,
    matters: all.map(({handed}) => handed) as [Handed],
  })
  for (const [at, {row, petitioner, written, files}] of all.entries()) {
    await emptyLetters(tx.db, await letterSubjectIds(tx.db, row.id))
    for (const file of files) await removeFile(tx, file.id)
    // The letters of these notifications stay in the archive, where no page shows them, until the matter is destroyed.
    for (const telling of await tellingsOf(tx.db, [row.id])) await tellings.remove(tx, telling, 'emptied')
    for (const note of written) await notes.remove(tx, note, 'emptied')
    for (const visit of await visitsOf(tx.db, row.id)) await visits.remove(tx, visit, 'emptied')
    const outing = await takenAt(tx.db, row.id)
    if (outing) await taken.remove(tx, outing, 'emptied')
    await petitioners.update(tx, petitioner, noIdentity)
    const tie = {docketId, complainantId: complainantIds[at] ?? null, handedOn, toldOn: row.toldOn}
    await handovers.insert(tx, {matterId: row.id, ...tie})
    await matters.update(tx, row, emptied)
    matters.tell(tx, row, 'handed-over', {after: {handedOn}})
  }
}

async function contentOf({db}: Tx, {keys}: Deps, row: MatterTable) {
  const petitioner = await petitionerOf(db, row.id)
  const written = (await notesOf(db, row.id)).reverse()
  const files = await filesIn(db, row.id)
  const originalIds = idsOf(await originalsOf(db, await letterSubjectIds(db, row.id)))
  const scans = await filesOfRecords(db, 'IssuedPaper', originalIds)
  const sealed = [...(await filesOfRecord(db, petitionerSubject, row.id)), ...scans]
  const identity = identityOf(keys, petitioner)
  const handed: Handed = {
    title: row.title,
    what: row.what,
    whenWhere: placeOf(row) || null,
    added: written.flatMap(({kind, words: text}) => (kind === 'added' ? text : [])),
    noted: written
      .filter(({kind}) => kind !== 'added')
      .map(({kind, onDay, words: text}) => {
        const values = {kind: thai(`matter.kind.${kind}`), day: formatDay(onDay, 'th', 'short')}
        return `${thai('handover.noted', values)}\n${text}`
      })
      .concat((await visitsOf(db, row.id)).map(describeVisit), await gatheredIn(db, row.id)),
    identity: identity && {...identity, nationalId: null},
    wantsSecrecy: row.petitionerKind === 'secret',
    receiptHash: petitioner.receiptHash,
    files: uploadsFrom({db, keys}, files),
    sealedFiles: uploadsFrom({db, keys}, sealed),
  }
  return {row, petitioner, written, files: [...files, ...sealed], handed}
}

/**
 * Collects the agencies' replies and the consumer dispute's details as text for the docket, because the original rows
 * become unreadable after the handover.
 */
async function gatheredIn(db: Reader, id: string): Promise<string[]> {
  const texts: string[] = []
  for (const link of await linksOf(db, id))
    for (const {kind, onDay, words: text} of (await entriesOf(db, [link.id])).reverse())
      if (['progress', 'answer', 'not-ours'].includes(kind))
        texts.push(`${link.agencyName} · ${thai(`link.kind.${kind}`)} · ${formatDay(onDay, 'th', 'short')}\n${text}`)
  const dispute = await disputeOf(db, id)
  const sheet = (['firmName', 'goods', 'damage', 'wish', 'evidence'] as const).flatMap((name) =>
    dispute?.[name] ? `${thai(`consumer.field.${name}`)}: ${dispute[name]}` : [],
  )
  return [...texts, ...(dispute ? [sheet.join('\n')] : [])]
}
