// A complainant's identity is stored separately from the docket, encrypted with a key that is used for nothing else.
import {decryptFieldText, derivePurposeKey, encryptFieldText, type Keys, readJson} from '#lib'
import {findMentionsToRedact, listSelfIntroducedNames, redactMentions} from '#thai'
import {docketPath} from '../docket/docket.ts'

declare module '#core' {
  interface Database {
    complainant: ComplainantTable
    custodian: DocketRowColumns & {accountId: string; name: string}
    unsealing: DocketRowColumns & {accountId: string; reason: string; notedByName: string | null}
  }
}

type DocketRowColumns = {id: string; docketId: string; recordedAt: string; recordedByName: string}

/** One submission of a complaint. A docket has several if the same complaint was sent again. */
export type ComplainantTable = DocketRowColumns & {
  /** The `ComplainantIdentity` as encrypted JSON, or null for an anonymous complainant. */
  identitySealed: string | null
  wantsSecrecy: number
  /**
   * 1 if the complaint names the governor, in which case the complainant was informed that the province cannot handle
   * it.
   */
  namesGovernor: number
  /**
   * Keyed hashes of the receipt code and of the complaint's text. Without the key, guesses cannot be tested against
   * them.
   */
  receiptHash: string | null
  letterHash: string
}

/** The record type to which a complainant's encrypted, confidential files are attached. */
export const complainantSubject = 'Complainant'

const reportPath = '/report'
export const complaintTrackingPath = `${reportPath}/follow`
export const complainantPath = (docketId: string, below: string): string =>
  `${docketPath(docketId)}/complainant/${below}`

export const complainantIdentityFields = ['name', 'address', 'phone', 'email', 'nationalId'] as const
export type ComplainantIdentity = Record<(typeof complainantIdentityFields)[number], string | null>

/**
 * After the custodian gives a reason to view a complainant's identity, the number of minutes in which the custodian can
 * download the complainant's confidential files and replace a receipt code.
 */
export const complainantAccessMinutes = 15

export function deriveComplainantEncryptionKeys(keys: Keys): Keys {
  const own = derivePurposeKey(keys, 'complainant')
  return {...keys, field: own, file: own}
}

export const encryptComplainantIdentity = (keys: Keys, id: string, identity: ComplainantIdentity): string =>
  encryptFieldText(deriveComplainantEncryptionKeys(keys), `complainant ${id}`, JSON.stringify(identity))

/**
 * Decrypts a complainant's identity. Returns null if none was given, or if it was encrypted with a different key file.
 */
export function decryptComplainantIdentity(
  keys: Keys,
  {id, identitySealed}: ComplainantTable,
): ComplainantIdentity | null {
  try {
    return identitySealed === null
      ? null
      : readJson<ComplainantIdentity>(
          decryptFieldText(deriveComplainantEncryptionKeys(keys), `complainant ${id}`, identitySealed),
        )
  } catch {
    return null
  }
}

/**
 * Redacts the complainant from a text of their own, also under a name that only the text gives, such as the English
 * spelling of a Thai name. A first name or surname that also occurs in `against` remains where it may mean the accused.
 */
export function redactComplainant(text: string, identity: ComplainantIdentity | null, against?: string | null): string {
  if (identity === null) return text
  const people = [identity, ...listSelfIntroducedNames(text).map((name) => ({...identity, name}))]
  const mentions = people.flatMap((person) => findMentionsToRedact(text, person, against ?? ''))
  return redactMentions(text, mentions, '[ผู้ร้อง]')
}
