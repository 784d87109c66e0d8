// An act that is recorded after its day: what a module declares of it, and what is stored.
import type {Ability, Caller, Deps, Module, Office, Reader, Translate, Tx} from '#core'
import {type Json, type Message, readJson} from '#lib'
import type {Day} from '#thai'
import type {Consequence, Upload} from '#web'
import type {Power, Typing} from './signer.ts'

/**
 * `act`: a name in `paperActs`, or the type of the event of an ordinary form. `scans`: the ids of its files, as JSON.
 * `fromPaper` is 0 for an entry that is only listed, and puts no mark on its record. `signerId`: of his account or his
 * file. `unverified` is null where an earlier version did not check the signer.
 */
export type PaperRecordTable = {
  id: string
  act: string
  subject: string
  subjectId: string
  partId: string | null
  unitId: string | null
  fromPaper: number
  doneOn: Day
  paperNumber: string | null
  signer: string | null
  signerId: string | null
  signerOffice: Office | null
  unverified: number | null
  comparedByName: string | null
  scans: Json<string[]>
  recordedOn: Day
  recordedAt: string
  recordedByName: string
  withdrawnOn: Day | null
  version: number
}

declare module '#core' {
  interface Database {
    paperRecord: PaperRecordTable
  }
  interface Permissions {
    /** `inspect`: to see the gaps of secret records too. `compare`: to be the second person for a scan. */
    PaperRecord: 'list' | 'inspect' | 'compare'
  }
  interface Module {
    /** What it records after its day, by a name that is stored: `agreement-signed`. */
    paperActs?: Record<string, () => Promise<PaperAct>>
  }
}

/** What a paper says of itself. */
export type PaperFacts = Pick<PaperRecordTable, 'doneOn' | 'paperNumber' | 'signer'>

export type Paper = PaperFacts & {scans: readonly Upload[]}

/** The record on whose page an act is shown. `partId`: the row within it, such as a step of a docket. */
export type ActedOn = Pick<PaperRecordTable, 'subjectId' | 'unitId'> & {partId?: string | null}

export type PaperAct = {
  /** The message that says what was done: 'Signed by both sides'. */
  label: string
  /** The subject of the record. Whoever may read that record sees the mark and the scans. */
  subject: string
  /** A more exact `label` for one record, which tells nothing of its content. */
  labelOf?(deps: Pick<Typing, 'db' | 'modules'>, subjectId: string): Promise<string | undefined>
  /** By what its signer knows the paper again, for his monthly sheet. Whoever prints that need not read the record. */
  titleOf?(deps: Deps, entry: PaperRecordTable, t: Translate): Promise<string | undefined>
  /** Who may sign it, and who has an interest in it. Every act with a signer has one, here or where it is recorded. */
  power?(typing: Typing, on: ActedOn): Promise<Power>
  /** Whether he reads what the power's `about` names, if that is no kind of record. */
  readsAbout?(deps: Deps, caller: Caller, id: string): Promise<boolean>
  /** Whether the reader keeps the record, and so may put this entry right. Without it, the module has its own forms. */
  mayKeep?(db: Reader, ability: Ability, entry: PaperRecordTable): Promise<boolean>
  /** What a person is asked once before corrected facts are saved. */
  questions?(db: Reader, entry: PaperRecordTable, facts: PaperFacts): Promise<Message[]>
  /** Locks the record and writes the corrected facts into it. @throws Refusal invalid at `doneOn`; conflict */
  correct?(tx: Tx, entry: PaperRecordTable, facts: PaperFacts, deps: Deps): Promise<void>
  /** Locks the record and returns it to its state before the act. @throws Refusal conflict, saying what to undo first */
  withdraw?(tx: Tx, entry: PaperRecordTable, reason: string, deps: Deps): Promise<void>
  /** The parts of the signed text, each with the form that corrects a copying error in it. */
  parts?(db: Reader, entry: PaperRecordTable, t: Translate): Promise<{label: string; href: string}[]>
  /** What depends on the act. Whatever a correction or a withdrawal would change of it is shown before saving. */
  follows?(db: Reader, entry: PaperRecordTable, t: Translate): Promise<Consequence[]>
}

export async function paperAct(modules: readonly Module[], name: string): Promise<PaperAct> {
  const load = modules.find(({paperActs}) => paperActs?.[name])?.paperActs?.[name]
  if (!load) throw new Error(`no module declares the act ${name}`)
  return load()
}

export async function actLabel(deps: Pick<Typing, 'db' | 'modules'>, {act, subjectId}: PaperRecordTable) {
  const {label, labelOf} = await paperAct(deps.modules, act)
  return (await labelOf?.(deps, subjectId)) ?? label
}

export const eventOf = (verb: string, {subject, subjectId, unitId}: PaperRecordTable) => ({
  type: `paper.record.${verb}`,
  subject,
  subjectId,
  unitId,
})

export const scansOf = ({scans}: PaperRecordTable): string[] => readJson(scans)

export const lateEntriesPath = '/recorded-later'
export const ownEntriesPath = `${lateEntriesPath}/mine`
export const monthPath = `${lateEntriesPath}/print`
export const entryPath = (id: string): string => `${lateEntriesPath}/${id}`
