// The document types listed under 'Record from paper', each shown to the users who may record it.
import {definePaperEntryFormLink} from '#services/approvals'

const inList = {choosesRecord: true}

export const recordFromPaperForms = [
  definePaperEntryFormLink('home.paper.order', '/personnel/orders/recorded/new', ['draft', 'Order']),
  definePaperEntryFormLink('home.paper.leave', '/personnel/leave/officials', ['record', 'OfficialLeave'], inList),
  definePaperEntryFormLink('home.paper.commissionLetter', '/personnel/liaison/letters/new', [
    'edit',
    'CommissionLetter',
  ]),
  definePaperEntryFormLink('home.paper.agreement', '/agreements', ['verify', 'Agreement'], inList),
  definePaperEntryFormLink('home.paper.appraisal', '/appraisal', ['edit', 'AppraisalRound'], inList),
  definePaperEntryFormLink('home.paper.development', '/duties/development', ['edit', 'Course'], inList),
  definePaperEntryFormLink('home.paper.complaint', '/integrity/complaints/new', ['enter', 'Docket']),
  definePaperEntryFormLink('home.paper.gift', '/integrity/gifts', ['record', 'Gift'], inList),
  definePaperEntryFormLink('home.paper.duty', '/duties', ['edit', 'DutyItem'], inList),
  definePaperEntryFormLink('home.paper.plan', '/audit', ['draft', 'AnnualAuditPlan'], inList),
  definePaperEntryFormLink('home.paper.engagement', '/audit/engagements', ['lead', 'Engagement'], inList),
  definePaperEntryFormLink('home.paper.agencyLetter', '/audit/findings', ['follow-up', 'Finding'], inList),
  definePaperEntryFormLink('home.paper.otherFinding', '/audit/findings/others/new', ['lead', 'Engagement']),
  definePaperEntryFormLink('home.paper.meeting', '/meetings/from-paper', ['edit', 'Committee']),
  definePaperEntryFormLink('home.paper.resolution', '/resolutions/tasks', ['edit', 'Committee'], inList),
  definePaperEntryFormLink('home.paper.matter', '/damrongtham/matters/new', ['edit', 'Matter']),
  definePaperEntryFormLink('home.paper.referral', '/damrongtham/links', ['edit', 'Link'], inList),
  definePaperEntryFormLink('home.paper.control', '/duties/control', ['edit', 'ControlReport'], inList),
  definePaperEntryFormLink('home.paper.dataRequest', '/duties/privacy/requests/new', ['record', 'DataRequest']),
  definePaperEntryFormLink('home.paper.mandate', '/mandates/new', ['record', 'Mandate']),
]
