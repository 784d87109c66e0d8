import {defineInvariant} from '#core'
import {loadAnnouncedProposals} from './decoration.store.ts'
import {type DecorationProposal, decorationsPath} from './decoration.ts'

/** A decoration is granted after its nomination was sent. */
export const decorationDateOrder = defineInvariant({
  name: 'development.decoration',
  record: 'DecorationProposal',
  table: 'decorationProposal',
  correctedBy: 'edit',
  href: () => decorationsPath,
  load: loadAnnouncedProposals,
  check: ({name, sentOn, grantedOn}: Pick<DecorationProposal, 'sentOn' | 'grantedOn'> & {name: string}) =>
    sentOn && grantedOn && grantedOn < sentOn
      ? [{field: 'grantedOn', message: {key: 'decoration.problem.beforeSent', values: {name, day: sentOn}}}]
      : [],
})
