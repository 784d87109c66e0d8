// Records a decoration that an official received earlier, using the same validation and action as the entry form.
import type {Tx} from '#core'
import {invalid, type Keys, orNotFound} from '#lib'
import type {Day} from '#thai'
import {lockVisibleOfficial} from '../official/official-file.store.ts'
import {recordEntry} from './entry.actions.ts'
import {loadValidEntriesByOfficial} from './entry.store.ts'
import {validateFileEntry} from './entry-input.ts'
import {type EntryKind, findEntryKind} from './entry-kind.ts'

type Decoration = {decoration: string; validFrom: Day; gazette: string | null}

/** Locks an official's file and returns its decorations, with a function that adds one. @throws Refusal not-found */
export async function lockDecorations(tx: Tx, keys: Keys, officialId: string) {
  const kind = findEntryKind('decoration') as EntryKind
  const {birthDate} = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, officialId))
  return {
    entries: (await loadValidEntriesByOfficial(tx.db, [officialId], kind.name)).get(officialId) ?? [],
    /**
     * Validates a decoration and adds it to the locked file.
     * @throws Refusal forbidden or invalid.
     */
    async addDecoration({validFrom, ...details}: Decoration): Promise<void> {
      const problems = validateFileEntry(kind, {validFrom}, {birthDate, today: tx.today})
      if (problems.length > 0) throw invalid(problems)
      await recordEntry(tx, {officialId, kind}, {input: {validFrom, validTo: null, details}, uploads: [], keys})
    },
  }
}
