import test from 'ava'
import {modules} from '#app/modules.ts'
import type {LegalBasisCertainty} from '#core/rules'
import {loadBuiltInRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {getBuiltInLegalFacts, type LegalFact} from '#modules/compliance/legal-source/legal-source.ts'

/**
 * Maps a rule's certainty level (how well it is verified against the law) to the levels allowed for the legal
 * provisions that it cites. Only levels that are displayed without a warning are listed.
 */
const supportedBy: Partial<Record<LegalBasisCertainty, LegalFact['certainty'][]>> = {
  confirmed: ['confirmed'],
  'confirmed-sister': ['confirmed', 'confirmed-sister'],
}

/**
 * A rule marked as verified must normally cite only verified legal provisions. These are the allowed exceptions, each
 * with its reason. Either the rule uses only the provision's verified part, or it reports a failure of the unverified
 * part as poor practice rather than a breach of law.
 */
const explained: Record<string, string> = {
  'civil-service/employee-leave-paid LV-13': 'The paid days were read in the guidance of other agencies.',
  'civil-service/employee-vacation-days LV-13': 'The vacation days were read in the guidance of other agencies.',
  'civil-service/grievance-in-30-days DP-33': 'The rule uses the 30 days, and not the unchecked route.',
  'civil-service/suspension-over-a-year DP-28': 'The rule uses the year in the Act, and not the grounds.',
  'comptroller-general/external-assessment-every-five-years IA-13': 'Only the number of the standard is unchecked.',
  'comptroller-general/finding-followed-up IA-11': 'A follow-up after the doubtful 60 days is reported as missed.',
  'prime-minister/maternity-leave LV-13': 'The 90 days are the regulation’s, and an office can set a later number.',
  'prime-minister/minutes-form-11 SB-04': 'Minutes that were completed after the next meeting are reported as missed.',
  'prime-minister/ordination-leave LV-16': 'The rule judges the notice in the regulation, and not the unchecked pay.',
  'prime-minister/paternity-leave LV-13': 'The doubts concern maternity and ordination leave.',
  'prime-minister/sick-leave-certificate LV-13': 'The doubts concern maternity and ordination leave.',
  'prime-minister/vacation-after-six-months LV-13': 'The doubts concern maternity and ordination leave.',
}

test('no rule is marked as better verified than a legal provision that it cites, unless it is listed as an exception', (t) => {
  const weakerFacts = [...loadBuiltInRuleCatalogue({modules}).rules.values()].flatMap(({id, citation}) =>
    [citation.fact]
      .flat()
      .filter(
        (code) => supportedBy[citation.certainty]?.includes(getBuiltInLegalFacts().get(code)!.certainty) === false,
      )
      .map((code) => `${id} ${code}`),
  )
  t.deepEqual(weakerFacts.sort(), Object.keys(explained).sort())
})

test('a rule marked as verified against the legal text cites at least one fully verified provision', (t) => {
  const confirmed = [...loadBuiltInRuleCatalogue({modules}).rules.values()].filter(
    ({citation}) => citation.certainty === 'confirmed',
  )
  t.true(confirmed.length > 10)
  const unsupported = confirmed.filter(
    ({citation}) => ![citation.fact].flat().some((code) => getBuiltInLegalFacts().get(code)?.certainty === 'confirmed'),
  )
  t.deepEqual(
    unsupported.map(({id}) => id),
    [],
  )
})
