import {defineProposedTexts} from '#services/proposed-texts'
import {editionPath, parseStatementRemedies, statementSubject} from './edition.ts'
import {loadOfficeWideStatementFigures} from './figures.ts'
import {proposeConclusion, suggestCorrectiveAction, suggestCorrectiveActionOwner} from './rule-report.ts'

/** The part of a rule's remedy is named `<rule>:owner` or `<rule>:remedy`. */
export const remedyPrefix = (ruleId: string): string => `${ruleId}:`

/** The statement's conclusion, and the owner and remedy of each rule. */
export const statementTexts = defineProposedTexts({
  name: 'compliance.statement',
  table: 'complianceStatement',
  record: statementSubject,
  editedBy: 'propose',
  isOpen: ({state}) => state === 'draft',
  async compose(deps, db, {fiscalYear}): Promise<Record<string, string>> {
    const figures = await loadOfficeWideStatementFigures(deps, db, fiscalYear)
    const remedies = figures.rules.flatMap((rule) => [
      [`${remedyPrefix(rule.id)}owner`, suggestCorrectiveActionOwner(figures.tallies, rule, 'th')],
      [`${remedyPrefix(rule.id)}remedy`, suggestCorrectiveAction(figures.tallies, rule, 'th')],
    ])
    return {conclusion: proposeConclusion(figures), ...Object.fromEntries(remedies)}
  },
  stored(row, part) {
    const [ruleId = '', name] = part.split(':')
    return name === 'owner' || name === 'remedy'
      ? (parseStatementRemedies(row)[ruleId]?.[name] ?? null)
      : row.conclusion
  },
  label: (part) => `statement.field.${part.split(':').at(-1)}`,
  formPath: ({id}, part) => `${editionPath(id)}/${part === 'conclusion' ? 'edit' : `remedies/${part.split(':')[0]}`}`,
  isRestoredWhenEmptied: true,
})
