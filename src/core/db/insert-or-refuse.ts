// Handles two requests that create the same record at once: the second request is rejected.
import type {Refusal} from '#lib'
import {isDuplicateKeyError} from './dialect.ts'

/**
 * Executes an insert.
 * @throws the result of `refusal` if the row violates a unique key
 */
export async function insertOrRejectDuplicate<R>(insert: {execute(): Promise<R>}, refusal: () => Refusal): Promise<R> {
  try {
    return await insert.execute()
  } catch (error) {
    throw isDuplicateKeyError(error) ? refusal() : error
  }
}
