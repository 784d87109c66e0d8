// Texts and values that Mukda fills in from other records. They follow their source until somebody edits them or the
// record is submitted. An edited text remembers its basis, so that a later change of the source is noticed.
import type {Action, Deps, Reader, RowOf, Subject, TableName, TouchedRecords, Tx} from '#core'
import {conflict, type Message} from '#lib'
import type {Lang} from '#thai'
import {listBases, replaceBasis} from './basis.store.ts'
import {applyDifference, type Difference, findDifference, type ProposedValue, toBasis} from './basis.ts'

type Values = Record<string, ProposedValue>

type Declaration<T extends TableName, S extends Subject, V extends Values, D = Deps> = {
  /** The name is stored with each basis, as in `audit.report`. */
  name: string
  table: T
  record: S
  /** The action of those who edit the texts. They are told if a source changes after the record was sent. */
  editedBy: NoInfer<Action<S>>
  /** Whether the texts still follow their source, because the record is not yet submitted, sent or issued. */
  isOpen(row: RowOf<T>): boolean
  /**
   * Composes the proposals by the names of their parts. The result must be the same for every reader, and contain only
   * what every reader of the record may see. If `deps` is declared as `unknown`, callers need not have any.
   */
  compose(deps: D, db: Reader, row: RowOf<T>): Promise<V>
  /** Returns a part's stored value, which is empty while it follows its source. The default is the column of that name. */
  stored?(row: RowOf<T>, part: string): ProposedValue
  /** Returns the message key of a part's label. */
  label(part: string): string
  /** Returns the path of the form that edits a part. */
  formPath(row: RowOf<T>, part: string): string
  /** Formats a date or an amount for the list of differences. */
  format?(part: string, value: string, lang: Lang): string
  /** The message keys that explain why a part has no proposal any more. They replace its list of differences. */
  notesWithoutProposal?: Readonly<Record<string, string>>
  /** Set if the texts must not be empty, so that emptying one brings the proposal back. */
  isRestoredWhenEmptied?: true
  /** Finds the sent records whose source has changed. It needs `freeze`. Omit it if the source is locked by then. */
  touchedBy?: TouchedRecords
}

type ProposedText = {
  part: string
  /** What is shown and printed. */
  value: ProposedValue
  proposal: ProposedValue
  isEdited: boolean
  /** Null for a text that an earlier release stored. */
  basis: string | null
  /** Set if the text was edited or sent, and its proposal has changed since. */
  difference: Difference | null
}

/** What a form sends with a proposed text: the basis that the page showed, and the answer to a difference. */
export type ProposalAnswer = {shownBasis?: string; choice?: 'take' | 'apply' | 'keep'}
export type ProposalAnswers = Readonly<Record<string, ProposalAnswer>>

export function defineProposedTexts<T extends TableName, S extends Subject, V extends Values, D = Deps>(
  declared: Declaration<T, S, V, D>,
) {
  type Row = RowOf<T>
  const {name, isOpen, compose, isRestoredWhenEmptied} = declared
  const stored = (row: Row, part: string): ProposedValue =>
    (declared.stored ? declared.stored(row, part) : (Reflect.get(row, part) as ProposedValue)) ?? null

  function describe(row: Row, part: string, proposal: ProposedValue, basis: string | null): ProposedText {
    const own = stored(row, part)
    const hashes = toBasis(own)
    const isEdited = hashes === '' ? Boolean(basis) && !isRestoredWhenEmptied : hashes !== basis
    const current = toBasis(proposal)
    const hasChanged = (isEdited || !isOpen(row)) && current !== (basis ?? hashes) && current !== hashes
    const difference = hasChanged ? findDifference(own, basis ?? hashes, proposal) : null
    const isFollowing = !isEdited && isOpen(row)
    return {part, value: isFollowing ? proposal : own, proposal, isEdited, basis, difference}
  }

  async function read(deps: D, db: Reader, row: Row): Promise<ProposedText[]> {
    const bases = new Map((await listBases(db, name, [row.id])).map(({part, lineHashes}) => [part, lineHashes]))
    const proposals = Object.entries(await compose(deps, db, row))
    return proposals.map(([part, proposal]) => describe(row, part, proposal, bases.get(part) ?? null))
  }

  const toValues = (texts: readonly ProposedText[]) =>
    Object.fromEntries(texts.map(({part, value}) => [part, value])) as {[Part in keyof V]: V[Part] | null}

  async function storeBases(tx: Tx, row: Row, texts: readonly ProposedText[]) {
    for (const {part, value, isEdited, basis} of texts) {
      const next = isEdited ? basis : toBasis(value)
      if (next !== basis) await replaceBasis(tx.db, {texts: name, recordId: row.id, part}, next)
    }
    return toValues(texts)
  }

  const findPathToReview = (row: Row, texts: readonly ProposedText[]) => {
    const changed = isOpen(row) && texts.find(({difference}) => difference)
    return changed ? declared.formPath(row, changed.part) : null
  }

  function assertReviewed(row: Row, texts: readonly ProposedText[]): void {
    const href = findPathToReview(row, texts)
    if (href) throw conflict('proposedText.reviewFirst', {remedy: {label: 'proposedText.review', href}})
  }

  /** Decides what to store for a typed value: no value and no basis if it follows its source. */
  function decide(text: ProposedText, own: ProposedValue, typed: ProposedValue, {shownBasis, choice}: ProposalAnswer) {
    const current = toBasis(text.proposal)
    const hashes = toBasis(typed)
    const isUntouched = hashes === current || (!text.isEdited && hashes === shownBasis)
    if (choice === 'take' || isUntouched || (hashes === '' && isRestoredWhenEmptied)) return {value: null, basis: null}
    if (choice === 'apply' && text.basis !== null && typeof typed === 'string')
      return {value: applyDifference(typed, text.basis, String(text.proposal ?? '')), basis: current}
    if (choice) return {value: typed, basis: current}
    const isUnanswered = text.difference && (shownBasis !== undefined || hashes === toBasis(own))
    return {value: typed, basis: isUnanswered ? text.basis : (shownBasis ?? current)}
  }

  return {
    ...declared,
    stored,
    read,

    /** Returns the values to show or print. Every reader of these columns must get them from here. */
    resolve: async (deps: D, db: Reader, row: Row) => toValues(await read(deps, db, row)),

    /**
     * Stores the basis of each typed part. The caller has locked the row, and writes the result with its event.
     * @returns `typed`, with null for each part that follows its source
     */
    async save<Typed extends object>(tx: Tx, deps: D, row: Row, typed: Typed, answers: ProposalAnswers = {}) {
      const changes: Values = {}
      for (const text of await read(deps, tx.db, row)) {
        const {part} = text
        const value = Reflect.get(typed, part) as ProposedValue | undefined
        if (value === undefined) continue
        let decided = decide(text, stored(row, part), value, answers[part] ?? {})
        // A sent record no longer follows its source, so its correction stores the proposal that was taken.
        if (!isOpen(row) && decided.value === null && decided.basis === null)
          decided = {value: text.proposal, basis: toBasis(text.proposal)}
        changes[part] = decided.value
        if (decided.basis !== text.basis)
          await replaceBasis(tx.db, {texts: name, recordId: row.id, part}, decided.basis)
      }
      return {...typed, ...changes} as {[Name in keyof Typed]: Name extends keyof V ? Typed[Name] | null : Typed[Name]}
    },

    /** Gives a record whose edited texts were copied from another, such as a new edition, the bases of those texts. */
    async copyBases(tx: Tx, fromId: string, toId: string): Promise<void> {
      for (const {part, lineHashes} of await listBases(tx.db, name, [fromId]))
        await replaceBasis(tx.db, {texts: name, recordId: toId, part}, lineHashes)
    },

    /** The `elsewhere` of a form that submits the record: it first leads to the differences that nobody has answered. */
    async findFormToReview(deps: Deps & D, row: Row): Promise<{location: string; flash: Message} | null> {
      const location = isOpen(row) && findPathToReview(row, await read(deps, deps.db, row))
      const flash = {key: 'proposedText.reviewFirst', isWarning: true}
      return location ? {location, flash} : null
    },

    /**
     * For a submission that stores its whole document elsewhere.
     * @throws Refusal conflict: the source of an edited text has changed
     */
    requireReviewed: async (tx: Tx, deps: D, row: Row) => assertReviewed(row, await read(deps, tx.db, row)),

    /**
     * Returns the values that the caller must write into the row as it is submitted. Those that nobody edited follow their
     * source again if the record is reopened.
     * @throws Refusal conflict: the source of an edited text has changed
     */
    async freeze(tx: Tx, deps: D, row: Row) {
      const texts = await read(deps, tx.db, row)
      assertReviewed(row, texts)
      return storeBases(tx, row, texts)
    },

    /**
     * Does what `freeze` does, but leaves differences unanswered instead of refusing. It serves a record whose columns
     * always hold the resolved values.
     */
    snapshot: async (tx: Tx, deps: D, row: Row) => storeBases(tx, row, await read(deps, tx.db, row)),
  }
}

/** The declared texts of any record. Its methods take that record's row. */
export type ProposedTexts<Row = never> = Pick<
  Declaration<TableName, Subject, Values>,
  'name' | 'table' | 'record' | 'label' | 'format' | 'notesWithoutProposal' | 'touchedBy'
> & {
  editedBy: string
  isOpen(row: Row): boolean
  stored(row: Row, part: string): ProposedValue
  formPath(row: Row, part: string): string
  read(deps: Deps, db: Reader, row: Row): Promise<ProposedText[]>
}

declare module '#core' {
  interface Module {
    /** The module's proposed texts. `hears` lists all record types that their `touchedBy` name. */
    proposedTexts?: {hears?: readonly string[]; read(): Promise<ProposedTexts[]>}
  }
}
