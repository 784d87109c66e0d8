declare module '#core' {
  interface Database {
    complainant: ComplainantTable
    custodian: InDocket & {accountId: string; name: string}
    unsealing: InDocket & {accountId: string; reason: string; notedByName: string | null}
  }
}

type InDocket = {id: string; docketId: string; recordedAt: string; recordedByName: string}

/** One sending of a complaint. A docket has several where the same letter came again. */
export type ComplainantTable = InDocket & {
  /** An `Identity` as JSON, under the complainants' own key; null when he gave none. */
  identitySealed: string | null
  wantsSecrecy: number
  /** He was told that the province cannot deal with it. */
  namesGovernor: number
  /** Both are keyed: without the key neither a code nor a text can be tried against them. */
  receiptHash: string | null
  letterHash: string
}
