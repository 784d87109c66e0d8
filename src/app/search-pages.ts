// The pages and forms that the search offers beside the entries of the navigation. Each is shown under the condition
// that its route checks; test/services/search/pages.http.test.ts opens all of them as every person of the example.
import {type Ability, type Action, canSome, type Subject} from '#core'
import {isFormerOfficial} from '#services/accounts'
import type {SearchablePage} from '#services/search'

type VisibilityCheck = SearchablePage['shows']
type Row = [href: string, label: string, keywords?: string]

const may =
  <S extends Subject>(action: Action<S>, subject: S): VisibilityCheck =>
  (ability: Ability) =>
    canSome(ability, action, subject)

/**
 * Shows a page to every user. Use this only for modules that cannot be disabled, because a disabled module's pages are
 * hidden through their permissions.
 */
const everybody: VisibilityCheck = () => true

const pagesFor = (shows: VisibilityCheck, ...rows: Row[]): SearchablePage[] =>
  rows.map(([href, label, keywords = '']) => ({href, label, keywords, shows}))

const ownFile = '/personnel/officials/:own'

const selfServicePages = [
  pagesFor(
    everybody,
    ['/account/password', 'identity.password.change'],
    ['/account/calendar', 'calendar.title'],
    ['/account/notices', 'notice.one'],
    ['/line', 'notice.line.own', 'ไลน์'],
    ['/personnel/leave/count', 'leave.count.title'],
    [`${ownFile}/record`, 'search.ownRecord', 'ก.พ.7 แฟ้มประวัติ'],
    [`${ownFile}/certificates/new`, 'search.askCertificate', 'ขอใบรับรองเงินเดือน รับรองการทำงาน salary employment'],
    [`${ownFile}/correction-requests/new`, 'search.askCorrection', 'เปลี่ยนชื่อ เปลี่ยนที่อยู่ เพิ่มวุฒิ'],
  ),
  pagesFor(
    (ability) => canSome(ability, 'ask', 'OfficialLeave') && !isFormerOfficial(ability),
    [
      '/personnel/leave/new',
      'leave.form.ask.title',
      'ขอลา เขียนใบลา ลาป่วย ลากิจ ลาพักผ่อน ลาพักร้อน ลาคลอด ลาบวช request apply sick vacation',
    ],
  ),
  pagesFor(may('report', 'Gift'), ['/integrity/gifts/new', 'gift.add', 'ของกำนัล']),
  pagesFor(may('read', 'GiftPolicy'), ['/integrity/gift-policies', 'giftPolicy.one']),
  pagesFor(may('read', 'Interest'), ['/integrity/interests', 'interest.many', 'ผลประโยชน์ทับซ้อน']),
  pagesFor(may('ask', 'DataRequest'), ['/duties/privacy/requests/own', 'dataRequest.form.own.title', 'PDPA']),
  pagesFor(may('read', 'IndividualPlan'), ['/duties/development/plans', 'held.table.individualPlan', 'IDP']),
]

const personnel = [
  pagesFor(
    may('read', 'Position'),
    ['/personnel/officials/retirements', 'personnel.retirement.many', 'ผู้เกษียณอายุราชการ retirement retirees'],
    ['/personnel/officials/probations', 'personnel.probation.many', 'ทดลองงาน ทดลองราชการ'],
    ['/personnel/officials/contracts', 'entry.kind.contract.title', 'ต่อสัญญา'],
    ['/personnel/officials', 'personnel.official.list.title', 'ก.พ.7 แฟ้มประวัติ รายชื่อข้าราชการ'],
    ['/personnel/establishment', 'establishment.title', 'อัตราว่าง ตำแหน่งว่าง กรอบอัตรากำลัง vacancies vacant'],
  ),
  pagesFor(may('create', 'Official'), ['/personnel/officials/new', 'official.new.title', 'เพิ่มข้าราชการ']),
  pagesFor(may('erase', 'Official'), ['/personnel/officials/duplicates', 'duplicate.title', 'รวมแฟ้ม']),
  pagesFor(may('apply', 'Import'), ['/personnel/imports', 'import.title', 'Excel อัปโหลด']),
  pagesFor(may('issue', 'Certificate'), ['/personnel/certificates', 'certificate.many', 'ออกหนังสือรับรอง']),
  pagesFor(may('answer', 'CorrectionRequest'), ['/personnel/correction-requests', 'entry.owner.inbox']),
  pagesFor(may('edit', 'Position'), ['/personnel/positions/new', 'position.verb.new', 'เพิ่มตำแหน่ง']),
  pagesFor(may('open', 'Unit'), ['/personnel/units/new', 'personnel.unit.open', 'เพิ่มหน่วยงาน']),
  pagesFor(
    may('draft', 'Order'),
    ['/personnel/orders/new', 'order.draft.title', 'ร่างคำสั่ง ออกคำสั่ง บรรจุ แต่งตั้ง ย้าย โอน เลื่อนระดับ transfer promotion'],
    ['/personnel/orders/recorded/new', 'order.record.title'],
  ),
  pagesFor(may('edit', 'Comparison'), ['/personnel/liaison/comparisons/new', 'comparison.add']),
  pagesFor(may('edit', 'SalaryRound'), ['/personnel/salary-rounds/new', 'salaryRound.form.begin.title', 'ขึ้นเงินเดือน']),
  pagesFor(may('edit', 'Course'), ['/duties/development/courses/new', 'course.form.new.title', 'ฝึกอบรม training']),
]

const performance = [
  pagesFor(may('edit', 'AppraisalRound'), ['/appraisal/rounds/new', 'appraisalRound.make.title', 'เปิดรอบ']),
  pagesFor(may('follow', 'Appraisal'), ['/appraisal/progress', 'calibration.progress.title']),
  pagesFor(may('calibrate', 'Appraisal'), ['/appraisal/scores', 'calibration.scores.title', 'คะแนนประเมิน']),
  pagesFor(may('review', 'Appraisal'), ['/appraisals/to-assess', 'appraisal.toAssess', 'ประเมินผู้ใต้บังคับบัญชา']),
  pagesFor(may('read', 'Agreement'), ['/agreements/dashboard', 'dashboard.title', 'ตัวชี้วัด KPI']),
  pagesFor(may('report', 'Indicator'), ['/indicators', 'agreement.own.title', 'KPI']),
]

const audit = [
  pagesFor(
    may('read', 'Auditor'),
    ['/audit/plans', 'audit.plan.one'],
    ['/audit/charter', 'audit.charter.one'],
    ['/audit/auditors', 'audit.auditors.title'],
    ['/audit/universe', 'audit.universe.title', 'หน่วยรับตรวจ'],
    ['/audit/risk', 'audit.risk.title', 'ประเมินความเสี่ยง'],
    ['/audit/long-term-plans', 'audit.record.longTerm'],
    ['/audit/schedule/comparison', 'schedule.comparison.title'],
    ['/audit/procedures', 'programme.library.title', 'แนวการตรวจสอบ'],
    ['/audit/matrix-library', 'matrix.library.title', 'RCM'],
    ['/audit/sampling/size', 'sampling.size.title', 'สุ่มตัวอย่าง sampling'],
    ['/audit/findings/report', 'followUp.report.title', 'ติดตามผล'],
    ['/audit/annual-reports', 'annualReport.many'],
    ['/audit/plan-progress', 'planProgress.title'],
    ['/audit/coverage', 'auditCoverage.title', 'ไม่เคยตรวจ'],
    ['/audit/findings/recoveries', 'recovery.many', 'เงินส่งคืน'],
    ['/audit/torts', 'tort.many', 'ชดใช้เงิน'],
  ),
  pagesFor(may('draft', 'AnnualAuditPlan'), ['/audit/plans/new', 'audit.planForm.new.title', 'ร่างแผนการตรวจสอบ']),
  pagesFor(may('leave', 'Auditor'), ['/audit/schedule/leaves/new', 'schedule.form.leave.title']),
  pagesFor(may('lead', 'Engagement'), ['/audit/engagements/new', 'engagement.form.special.title', 'เปิดงานตรวจสอบ']),
  pagesFor(
    may('draft', 'Finding'),
    ['/audit/findings/others/new', 'followUp.otherForm.title', 'สตง.'],
    ['/audit/findings/import', 'auditPaper.findings.title'],
  ),
  pagesFor(may('read', 'ImprovementAction'), ['/audit/quality/improvements', 'improvement.many']),
  pagesFor(may('prepare', 'QualityAssessment'), ['/audit/quality/assessments/new', 'assessment.newSelf.title', 'QAIP']),
]

const committees = [
  pagesFor(may('edit', 'Committee'), ['/committees/new', 'committee.form.new.title', 'แต่งตั้งคณะกรรมการ']),
  pagesFor(
    may('edit', 'Meeting'),
    ['/meetings/new', 'meeting.new.title', 'นัดประชุม เชิญประชุม จัดประชุม เรียกประชุม'],
    ['/meetings/from-paper', 'pastMeeting.form.new.title'],
    ['/meetings/offers', 'offer.many', 'วาระ'],
  ),
  pagesFor(
    may('edit', 'Resolution'),
    ['/resolutions', 'resolutions.title', 'มติที่ประชุม'],
    ['/resolutions/tasks', 'committeeStatistics.tasks', 'ติดตามมติ'],
  ),
]

const complaints = [
  pagesFor(
    may('enter', 'Docket'),
    ['/integrity/complaints/new', 'intake.title', 'รับเรื่องร้องเรียน'],
    ['/integrity/grievances/new', 'grievance.new'],
  ),
  pagesFor(may('list', 'Matter'), ['/damrongtham/matters', 'matter.many']),
  pagesFor(may('edit', 'Matter'), ['/damrongtham/matters/new', 'desk.entry.title', 'รับเรื่องร้องทุกข์ 1567']),
  pagesFor(may('read', 'CentreReport'), ['/damrongtham/reports', 'centreReport.many']),
  pagesFor(may('read', 'PermissionRequest'), ['/damrongtham/permissions', 'permission.many']),
]

const governance = [
  pagesFor(everybody, ['/compliance/rules', 'compliance.rule.list.title', 'กฎหมาย ระเบียบ law']),
  pagesFor(may('know', 'DataBreach'), ['/duties/privacy/activities', 'processing.many', 'PDPA ROPA']),
  pagesFor(may('read', 'ControlAssessment'), ['/duties/control', 'control.nav', 'ปค.1 ปค.4 ปค.5 ปค.6']),
  pagesFor(may('read', 'Duty'), ['/duties/late', 'duty.late']),
  pagesFor(may('know', 'DataRequest'), ['/duties/privacy/requests', 'dataRequest.many', 'PDPA']),
  pagesFor(may('edit', 'DataBreach'), ['/duties/privacy/breaches/new', 'dataBreach.step.new.title', 'PDPA ข้อมูลรั่วไหล']),
  pagesFor(may('read', 'Disposal'), ['/duties/privacy/disposals', 'disposal.many', 'ทำลายเอกสาร']),
  pagesFor(may('read', 'Monday'), ['/monday', 'monday.title']),
  pagesFor(may('record', 'Mandate'), ['/mandates/new', 'mandate.new', 'มอบอำนาจ รักษาราชการแทน ปฏิบัติราชการแทน delegate']),
  pagesFor(may('read', 'Seal'), ['/seals', 'seal.title']),
]

const administration = [
  pagesFor(may('create', 'Account'), ['/accounts/new', 'identity.account.new', 'เพิ่มผู้ใช้ user']),
  pagesFor(may('change', 'Setting'), ['/start', 'start.form.start.title']),
  pagesFor(may('import', 'Unit'), ['/personnel/units/import', 'personnel.unit.import.title']),
  pagesFor(may('change', 'Holiday'), ['/settings/holidays/new', 'setting.holiday.add']),
]

export const pages = [
  selfServicePages,
  personnel,
  performance,
  audit,
  committees,
  complaints,
  governance,
  administration,
].flat(2)
