import type {Translate} from '../i18n/translator.ts'
import {systemActor} from '../permissions/actor.ts'

/** Formats an event's actor for display: a person's name, or a translated label for the system or the command line. */
export function formatTrailActor(actor: string, accountId: string | null, t: Translate): string {
  if (accountId !== null) return actor
  if (actor === systemActor.name) return t('trail.system')
  return actor.startsWith('console:') ? t('trail.console', {user: actor.slice('console:'.length)}) : actor
}
