// Who sent a complaint. It is kept apart from the docket, under a key that opens nothing else.
import {type Keys, keyFor, readJson, seal, unseal} from '#lib'
import {certainMentionsOf, withoutMentions} from '#thai'
import {docketPath} from '../docket/docket.ts'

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

/** Of the files on the sealed side. */
export const complainantSubject = 'Complainant'

const reportPath = '/report'
export const followPath = `${reportPath}/follow`
export const sealedPath = (docketId: string, below: string): string => `${docketPath(docketId)}/complainant/${below}`

export const identityParts = ['name', 'address', 'phone', 'email', 'nationalId'] as const
export type Identity = Record<(typeof identityParts)[number], string | null>

/** After an opening the custodian can fetch the sealed files, and replace a code, for so long. */
export const openMinutes = 15

export function complainantKeys(keys: Keys): Keys {
  const own = keyFor(keys, 'complainant')
  return {...keys, field: own, file: own}
}

export const sealIdentity = (keys: Keys, id: string, identity: Identity): string =>
  seal(complainantKeys(keys), `complainant ${id}`, JSON.stringify(identity))

/** Null when he gave none, or when the key file is no longer the one it was sealed with. */
export function identityOf(keys: Keys, {id, identitySealed}: ComplainantTable): Identity | null {
  try {
    return identitySealed === null
      ? null
      : readJson<Identity>(unseal(complainantKeys(keys), `complainant ${id}`, identitySealed))
  } catch {
    return null
  }
}

/** A text for the docket, without what certainly means the writer. A namesake stays: he may be the accused. */
export const withoutWriter = (text: string, identity: Identity | null): string =>
  identity === null ? text : withoutMentions(text, certainMentionsOf(text, identity), '[ผู้ร้อง]')
