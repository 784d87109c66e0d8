import type {Module} from '#core'
import type {DatedSignature, SignatureHandler, SignatureTable} from '#services/signatures'
/** A past date that was entered without a signed paper. `act` is a key of `lateActs`, or the type of the form's event. */
export type LateEntryTable = Pick<
  DatedSignature,
  'id' | 'act' | 'subject' | 'subjectId' | 'unitId' | 'doneOn' | 'recordedOn' | 'recordedAt' | 'recordedByName'
>

declare module '#core' {
  interface Database {
    lateEntry: LateEntryTable
  }
  interface Module {
    /** The actions without a document whose past dates `logBackdatedActionForAuditors` lists. The keys are stored. */
    lateActs?: Record<string, Pick<SignatureHandler, 'label' | 'subject'>>
  }
}

export const findLateAct = (modules: readonly Module[], act: string) =>
  modules.find(({lateActs}) => lateActs?.[act])?.lateActs?.[act]

/** A row of the auditors' list: a backdated entry, or a signature that was copied from paper. */
export type ListedEntry = LateEntryTable &
  Pick<SignatureTable, 'signer' | 'unverified' | 'comparedByName' | 'withdrawnOn'> & {
    source: SignatureTable['source'] | null
    scans: string | null
  }

export const lateEntriesPath = '/recorded-later'
export const entriesSignedByMePath = `${lateEntriesPath}/mine`
export const monthlySignatureSheetPath = `${lateEntriesPath}/print`
