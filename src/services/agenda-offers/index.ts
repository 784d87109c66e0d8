// Lets a module propose its records for a committee's agenda without depending on the committee module.
import type {Ability, Deps, Reader} from '#core'
import type {AgendaAnnex} from './annex.ts'

export {type AgendaAnnex, formatAnnex, parseAnnex, serializeAnnex, summarizeAnnexRow} from './annex.ts'

/** A record proposed for a committee's agenda. The committee sees only these fields. */
export type AgendaProposal = {
  /** The ID of the record that is proposed for the agenda. `unitId` is the unit whose staff may handle that record. */
  id: string
  unitId: string
  title: string
  background: string | null
  proposal: string | null
  secret: boolean
}

/** A person affected by a proposed record. A committee member who is that person or a relative must be recused. */
export type AffectedPerson = {officialId: string | null; name: string}

/**
 * Describes a type of record that can be proposed for a committee's agenda. It is registered under its permission
 * subject name.
 */
export type AgendaProposalKind = {
  /** The plural name of the record type, used as a heading. */
  label: string
  /** Whether the user may propose any record of this type to a committee. */
  may(ability: Ability): boolean
  /**
   * Loads in one batch the records that the user may propose to a committee: either those with the given `ids`, or up
   * to `most` records that need a decision now. The committee reads an offered record again after each of its events.
   * Its texts replace the offered ones in agenda items that are neither sent nor reworded.
   */
  offers(
    deps: Pick<Deps, 'clock'> & {db: Reader},
    ability: Ability,
    which: {ids: string[]} | {most: number},
  ): Promise<AgendaProposal[]>
  /** The people whom the record concerns now. The committee reads them again after every event of the record. */
  concerned(db: Reader, id: string): Promise<AffectedPerson[]>
  /**
   * The table that the agenda item and the minutes carry, or null if the record has none to propose any more. It is
   * read again whenever `concerned` is, and must hold only what every member may see.
   */
  annex?(db: Reader, id: string): Promise<AgendaAnnex | null>
  /** Whether the record has been given up, so that the committee has nothing to decide. */
  isAbandoned?(db: Reader, id: string): Promise<boolean>
  /** Other record types whose changes can alter the people that the agenda item concerns, or its table. */
  concernedDependsOn?: readonly string[]
  /**
   * Configures the note that accompanies a proposal. `help` is the message key of its hint. `problem` validates the
   * note and returns an error's message key, or null.
   */
  note?: {
    help: string
    problem(deps: Pick<Deps, 'keys'> & {db: Reader}, id: string, note: string): Promise<string | null>
  }
  /** If set, users who may read the record may also read its part of the minutes, once the minutes are distributed. */
  hearsMinutes?: true
  /** If set, the user who proposes a record may include its attachments. */
  sharesFiles?: true
}

declare module '#core' {
  interface Module {
    offers?: Record<string, AgendaProposalKind>
  }
}
