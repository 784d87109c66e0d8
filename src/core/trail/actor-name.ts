import type {Translate} from '../i18n/translator.ts'
import {system} from '../permissions/actor.ts'

/** Formats an event's actor for display: a person's name, or a translated label for the system or the command line. */
export function actorText(actor: string, accountId: string | null, t: Translate): string {
  if (accountId !== null) return actor
  if (actor === system.name) return t('trail.system')
  return actor.startsWith('console:') ? t('trail.console', {user: actor.slice('console:'.length)}) : actor
}
