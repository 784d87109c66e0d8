// The document types listed under 'Record from paper', each shown to the users who may record it.
import {paperForm} from '#services/approvals'

const inList = {choosesRecord: true}

export const paperForms = [
  paperForm('home.paper.order', '/personnel/orders/recorded/new', ['draft', 'Order']),
  paperForm('home.paper.leave', '/personnel/leave/officials', ['record', 'OfficialLeave'], inList),
  paperForm('home.paper.commissionLetter', '/personnel/liaison/letters/new', ['edit', 'CommissionLetter']),
  paperForm('home.paper.agreement', '/agreements', ['verify', 'Agreement'], inList),
  paperForm('home.paper.appraisal', '/appraisal', ['edit', 'AppraisalRound'], inList),
  paperForm('home.paper.development', '/duties/development', ['edit', 'Course'], inList),
  paperForm('home.paper.complaint', '/integrity/complaints/new', ['enter', 'Docket']),
  paperForm('home.paper.gift', '/integrity/gifts', ['record', 'Gift'], inList),
  paperForm('home.paper.duty', '/duties', ['edit', 'DutyItem'], inList),
  paperForm('home.paper.plan', '/audit', ['draft', 'AnnualAuditPlan'], inList),
  paperForm('home.paper.engagement', '/audit/engagements', ['lead', 'Engagement'], inList),
  paperForm('home.paper.agencyLetter', '/audit/findings', ['follow-up', 'Finding'], inList),
  paperForm('home.paper.otherFinding', '/audit/findings/others/new', ['lead', 'Engagement']),
  paperForm('home.paper.meeting', '/meetings/from-paper', ['edit', 'Committee']),
  paperForm('home.paper.resolution', '/resolutions/tasks', ['edit', 'Committee'], inList),
  paperForm('home.paper.matter', '/damrongtham/matters/new', ['edit', 'Matter']),
  paperForm('home.paper.referral', '/damrongtham/links', ['edit', 'Link'], inList),
  paperForm('home.paper.control', '/duties/control', ['edit', 'ControlReport'], inList),
  paperForm('home.paper.dataRequest', '/duties/privacy/requests/new', ['record', 'DataRequest']),
  paperForm('home.paper.mandate', '/mandates/new', ['record', 'Mandate']),
]
