import type {Translate} from '../i18n/translator.ts'
import {system} from '../permissions/actor.ts'

/** Who did it, in words: people by name, the system and the command line by what they are. */
export function actorText(actor: string, accountId: string | null, t: Translate): string {
  if (accountId !== null) return actor
  if (actor === system.name) return t('trail.system')
  return actor.startsWith('console:') ? t('trail.console', {user: actor.slice('console:'.length)}) : actor
}
