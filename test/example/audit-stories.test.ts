import test from 'ava'
import {siteDiaryFinding} from '../../src/example/audit/engagement-findings.ts'
import {pastYearEngagements} from '../../src/example/audit/engagement-stories-past.ts'
import {storiesText} from '../../src/example/audit/texts/engagements.ts'

test('the two example audit findings about the construction site diary have different texts', (t) => {
  const finding = pastYearEngagements(2570)
    .flatMap(({findings}) => findings)
    .find(({title}) => title === storiesText.lastYear.embankment.formTitle)
  t.truthy(finding)
  for (const part of ['found', 'cause', 'effect', 'advice'] as const)
    t.not(finding?.[part], siteDiaryFinding[part], part)
})
