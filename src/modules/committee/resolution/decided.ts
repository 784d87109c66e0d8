// What a meeting decided, in the words of its pages and papers.
import type {Translate} from '#core'
import type {ResolutionTable} from '../tables.ts'

/** The text of a resolution. A motion that was voted down is told as one, never as what was decided. */
export const decidedIn = ({text, carried}: Pick<ResolutionTable, 'text' | 'carried'>, t: Translate): string =>
  carried === 1 ? text : t('resolution.defeated', {text})

type Counted = Pick<ResolutionTable, 'carried' | 'casting' | 'votesFor' | 'votesAgainst' | 'abstained'>

/** The vote and its outcome. */
export const countIn = ({carried, casting, votesFor, votesAgainst, abstained}: Counted, t: Translate): string =>
  t(`resolution.outcome.${carried === 1 ? 'carried' : 'lost'}${casting === null ? '' : 'Casting'}`, {
    for: votesFor,
    against: votesAgainst,
    abstained,
  })

export const hasCount = ({way}: Pick<ResolutionTable, 'way'>): boolean => way !== 'assent' && way !== 'minutes'
