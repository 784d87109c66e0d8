// The petitioner is the person who brought a matter. The name and contact details are stored encrypted.
import {blindIndex, decryptFieldText, encryptFieldText, type Keys, readJson} from '#lib'
import {buildNormalisedSearchText, listPhoneNumbers, nameWithoutTitle} from '#thai'
import type {MatterTable, PetitionerTable} from './tables.ts'

export type PetitionerIdentity = Record<'name' | 'address' | 'phone' | 'email', string | null>

/**
 * The record type under which a petitioner's encrypted files are stored; the record ID is the matter's ID. These files
 * are listed only on the page that reveals the petitioner's identity.
 */
export const petitionerSubject = 'Petitioner'

/** Whether the petitioner is confidential or anonymous, and so must not be identifiable to the matter's readers. */
export const isProtectedPetitioner = ({petitionerKind}: Pick<MatterTable, 'petitionerKind'>): boolean =>
  petitionerKind === 'secret' || petitionerKind === 'unnamed'

const phoneIndexesOf = (row: PetitionerTable): string[] =>
  [row.phoneIndex, row.otherPhoneIndex].filter((index) => index !== null)

/**
 * Whether two petitioners have the same name and no conflicting phone numbers. Petitioners without a name never match.
 */
export const isSamePetitioner = (one: PetitionerTable, other: PetitionerTable): boolean =>
  one.nameIndex !== null &&
  one.nameIndex === other.nameIndex &&
  (one.phoneIndex === null ||
    other.phoneIndex === null ||
    phoneIndexesOf(one).some((index) => phoneIndexesOf(other).includes(index)))

const encryptionPurpose = (matterId: string) => `petitioner ${matterId}`

/**
 * Builds the blind indexes of a petitioner's name and phone numbers, ignoring titles in the name and spacing in the
 * numbers.
 */
export function buildPetitionerIndexes(keys: Keys, {name, phone}: Pick<PetitionerIdentity, 'name' | 'phone'>) {
  const index = (purpose: string, text: string) => (text === '' ? null : blindIndex(keys, purpose, text))
  const [first = '', second = ''] = listPhoneNumbers(phone ?? '')
  return {
    nameIndex: index('petitioner name', buildNormalisedSearchText(nameWithoutTitle(name ?? ''))),
    phoneIndex: index('petitioner phone', first),
    otherPhoneIndex: index('petitioner phone', second),
  }
}

export const emptyIdentityColumns = {identitySealed: null, nameIndex: null, phoneIndex: null, otherPhoneIndex: null}

export const encryptPetitionerIdentity = (keys: Keys, matterId: string, identity: PetitionerIdentity) => ({
  identitySealed: encryptFieldText(keys, encryptionPurpose(matterId), JSON.stringify(identity)),
  ...buildPetitionerIndexes(keys, identity),
})

/**
 * Decrypts a petitioner's identity. Returns null if none was given, or if it was encrypted with a different key file.
 */
export function decryptPetitionerIdentity(
  keys: Keys,
  {matterId, identitySealed}: PetitionerTable,
): PetitionerIdentity | null {
  try {
    return identitySealed === null
      ? null
      : readJson<PetitionerIdentity>(decryptFieldText(keys, encryptionPurpose(matterId), identitySealed))
  } catch {
    return null
  }
}

/**
 * After a user asks to see a petitioner's identity, the number of minutes for which that user can also open documents
 * that may identify the petitioner: addressed letters, encrypted files and scans.
 */
export const identityAccessMinutes = 15

export const getIdentityAccessWindowStart = (now: string): string =>
  new Date(Date.parse(now) - identityAccessMinutes * 60_000).toISOString()
