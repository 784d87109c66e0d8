// Handles two requests that create the same thing at once: the second gets a refusal.
import type {Refusal} from '#lib'
import {isDuplicate} from './dialect.ts'

/** @throws the refusal if a row with one of the same unique keys already exists */
export async function insertOrRefuse<R>(insert: {execute(): Promise<R>}, refusal: () => Refusal): Promise<R> {
  try {
    return await insert.execute()
  } catch (error) {
    throw isDuplicate(error) ? refusal() : error
  }
}
