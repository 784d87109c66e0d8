// The document types listed under 'Record from paper', each shown to the users who may record it.
import {definePaperForm} from '#services/approvals'

const inList = {choosesRecord: true}

export const paperForms = [
  definePaperForm('home.paper.order', '/personnel/orders/recorded/new', ['draft', 'Order']),
  definePaperForm('home.paper.leave', '/personnel/leave/officials', ['record', 'OfficialLeave'], inList),
  definePaperForm('home.paper.commissionLetter', '/personnel/liaison/letters/new', ['edit', 'CommissionLetter']),
  definePaperForm('home.paper.agreement', '/agreements', ['verify', 'Agreement'], inList),
  definePaperForm('home.paper.appraisal', '/appraisal', ['edit', 'AppraisalRound'], inList),
  definePaperForm('home.paper.development', '/duties/development', ['edit', 'Course'], inList),
  definePaperForm('home.paper.complaint', '/integrity/complaints/new', ['enter', 'Docket']),
  definePaperForm('home.paper.gift', '/integrity/gifts', ['record', 'Gift'], inList),
  definePaperForm('home.paper.duty', '/duties', ['edit', 'DutyItem'], inList),
  definePaperForm('home.paper.plan', '/audit', ['draft', 'AnnualAuditPlan'], inList),
  definePaperForm('home.paper.engagement', '/audit/engagements', ['lead', 'Engagement'], inList),
  definePaperForm('home.paper.agencyLetter', '/audit/findings', ['follow-up', 'Finding'], inList),
  definePaperForm('home.paper.otherFinding', '/audit/findings/others/new', ['lead', 'Engagement']),
  definePaperForm('home.paper.meeting', '/meetings/from-paper', ['edit', 'Committee']),
  definePaperForm('home.paper.resolution', '/resolutions/tasks', ['edit', 'Committee'], inList),
  definePaperForm('home.paper.matter', '/damrongtham/matters/new', ['edit', 'Matter']),
  definePaperForm('home.paper.referral', '/damrongtham/links', ['edit', 'Link'], inList),
  definePaperForm('home.paper.control', '/duties/control', ['edit', 'ControlReport'], inList),
  definePaperForm('home.paper.dataRequest', '/duties/privacy/requests/new', ['record', 'DataRequest']),
  definePaperForm('home.paper.mandate', '/mandates/new', ['record', 'Mandate']),
]
