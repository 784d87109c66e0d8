// Form widgets and page notes about the signer of a document recorded from paper.
import type {Deps, Reader, Translate} from '#core'
import {addDays, type Day, isSameName} from '#thai'
import type {Ctx} from '#web'
import {thaiDate} from '#web/fields'
import {listPaperSignatures} from './paper-record.store.ts'
import {loadPaperActionHandler, type PaperRecordTable} from './paper-record.ts'
import {
  type AuthorisedSigner,
  findSignerConflict,
  isSamePerson,
  type SignerCheckContext,
  type SigningPolicy,
} from './signer.ts'

/** Picks the holder of the first office that has one, or whoever acts for that holder, who is then away. */
function pickUsualSigner(signers: readonly AuthorisedSigner[]): AuthorisedSigner | undefined {
  const usual = signers.find(({mandate}) => mandate?.kind !== 'delegated') ?? signers[0]
  return (
    signers.find(({office, mandate}) => office === usual?.office && mandate && mandate.kind !== 'delegated') ?? usual
  )
}

/**
 * Builds the widget that suggests signer names. Until a date is entered, it suggests the authorised signers of today
 * and of the past year. It proposes the signer whom the document names, or else the usual signer.
 */
export async function signerWidget({actor, clock}: SignerCheckContext, power: SigningPolicy, typedDay?: unknown) {
  if (power.isOutside) return {}
  const day = thaiDate().safeParse(typedDay).data
  const days = day ? [day] : [0, -120, -365].map((back) => addDays(clock.today(), back))
  const byDay = await Promise.all(days.map(power.holders))
  const free = byDay
    .flat()
    .filter((holder) => !findSignerConflict(actor, power, (person) => isSamePerson(person, holder)))
  const suggestions = [...new Set(free.map(({name}) => name))]
  if (suggestions.length === 0) return {help: 'paperRecord.signer.noneKnown'}
  const present = free.filter((holder) => byDay[0]?.includes(holder))
  const expected = await power.findExpectedName?.(day ?? clock.today())
  const initial = (free.find(({name}) => expected && isSameName(name, expected)) ?? pickUsualSigner(present))?.name
  const names = suggestions.map((name) => {
    const own = free.filter((each) => each.name === name)
    const post = pickUsualSigner(own.some(({mandate}) => mandate) ? own.filter(({mandate}) => mandate) : own)?.post
    return post ? `${name} (“${post}”)` : name
  })
  return {suggestions, initial, help: 'paperRecord.signer.offered', values: {names: names.join(', ')}}
}

/**
 * Creates the `widgets` callback that suggests signer names in a form with `commonPaperRecordFields`. The handler named by `act`
 * must define its signing policy (`power`). The callback receives no `id` if the form creates the record.
 */
export const createSignerSuggestions =
  (deps: Deps, act: string, dayField = 'doneOn') =>
  async ({id = '', unitId}: {id?: string; unitId: string | null}, _: Translate, {state}: Ctx) => {
    const typing = {...deps, actor: state.caller.actor}
    const power = await (await loadPaperActionHandler(deps.modules, act)).power?.(typing, {subjectId: id, unitId})
    return {signer: power && (await signerWidget(typing, power, state.body[dayField]))}
  }

/** Returns a note saying that the signer is unverified, or who verified the scan. Returns null if neither applies. */
export const formatSignerNote = ({unverified, comparedByName: name}: PaperRecordTable, t: Translate): string | null =>
  [unverified ? t('paperRecord.signer.unverified') : null, name && t('paperRecord.signer.comparedBy', {name})]
    .filter(Boolean)
    .join(' · ') || null

/**
 * Loads the notes to show beside paper signatures on these records: that the signer is unverified, or who checked the
 * scan. Use it on a page that displays the signers in its own layout.
 * @returns a function that finds the note for a signer's name and date
 */
export async function loadSignerNotes(db: Reader, subjectIds: string[], t: Translate) {
  const entries = subjectIds.length === 0 ? [] : await listPaperSignatures(db, subjectIds)
  return (name: string | null, day: Day | null): string | null => {
    const entry = entries.findLast(({signer, doneOn}) => signer === name && doneOn === day)
    return entry ? formatSignerNote(entry, t) : null
  }
}

export type SignerNotes = Awaited<ReturnType<typeof loadSignerNotes>>
