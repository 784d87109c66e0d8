// What consumers' disputes and requests for permissions add to the module.

import type {Module} from '#core'
import {offeredDisputes} from '../consumer/consumer.offer.ts'
import {disputeRuleSubject} from '../consumer/consumer.rule-subject.ts'
import {disputeRecords} from '../consumer/consumer.store.ts'
import {disputeSubject} from '../consumer/consumer.ts'
import {requestRuleSubject} from '../permission/permission.rule-subject.ts'
import {manuals, requests} from '../permission/permission.store.ts'

export const counter = {
  records: {...disputeRecords, ...manuals.record, ...requests.record},
  ruleSubjects: [disputeRuleSubject, requestRuleSubject],
  offers: {[disputeSubject]: offeredDisputes},
  issuedDocuments: async () => [
    ...Object.values((await import('../consumer/consumer.papers.ts')).disputeTemplates),
    ...Object.values((await import('../permission/permission.papers.ts')).requestTemplates),
  ],
} satisfies Partial<Module>
