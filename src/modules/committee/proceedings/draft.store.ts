// The draft of a meeting's proceedings, which is saved while somebody types. Each person has a draft of their own. It is
// encrypted, because it can hold the discussion of a secret item.
import {z} from 'zod'
import type {Reader, Writer} from '#core'
import {decryptFieldText, encryptFieldText, type Keys, newId, Refusal, readJson} from '#lib'

declare module '#core' {
  interface Database {
    proceedingsDraft: {id: string; meetingId: string; accountId: string; valuesSealed: string}
  }
}

/**
 * An autosaved draft. `values` holds the raw input of the fields that differ from the record. `version` is the record's
 * version when editing began.
 */
const draftSchema = z.object({
  version: z.number(),
  values: z.record(z.string(), z.union([z.string(), z.array(z.string())])),
})
export type ProceedingsDraft = z.infer<typeof draftSchema>

type Owner = {meetingId: string; accountId: string}
type FieldKey = Pick<Keys, 'field'>

const encryptionPurpose = 'proceedings_draft.values'

/**
 * Loads and decrypts a user's draft. Returns null if there is no draft, or if its key was lost, as after a restore
 * without keys.
 */
export async function loadProceedingsDraft(db: Reader, keys: FieldKey, owner: Owner): Promise<ProceedingsDraft | null> {
  const row = await db
    .selectFrom('proceedingsDraft')
    .select('valuesSealed')
    .where((where) => where.and(owner))
    .executeTakeFirst()
  if (!row) return null
  try {
    return draftSchema.parse(readJson(decryptFieldText(keys, encryptionPurpose, row.valuesSealed)))
  } catch {
    return null
  }
}

/** The size of the column on a database server, less room for the rest of the statement. */
const maxSealedLength = 16_000_000

/**
 * Encrypts and stores a user's draft, replacing the previous one. The caller must have locked the meeting.
 * @throws Refusal too-large
 */
export async function saveProceedingsDraft(
  db: Writer,
  keys: FieldKey,
  owner: Owner,
  draft: ProceedingsDraft,
): Promise<void> {
  await deleteProceedingsDrafts(db, owner)
  const valuesSealed = encryptFieldText(keys, encryptionPurpose, JSON.stringify(draft))
  if (valuesSealed.length > maxSealedLength) throw new Refusal('too-large', {key: 'proceedings.problem.draftTooLarge'})
  await db
    .insertInto('proceedingsDraft')
    .values({id: newId(), ...owner, valuesSealed})
    .execute()
}

/** Deletes one person's draft, or all drafts of a meeting. */
export const deleteProceedingsDrafts = (db: Writer, owner: Owner | Pick<Owner, 'meetingId'>) =>
  db
    .deleteFrom('proceedingsDraft')
    .where((where) => where.and(owner))
    .execute()
