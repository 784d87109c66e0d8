// Lists how the shipped rules differ from those of earlier releases, so that an office's stored imports and confirmations
// stay valid. See "Changing a released rule" in docs/developing/rules.md.

/**
 * For each rule, the `computeRuleConditionsFingerprint` of every set of conditions that was released and later replaced. A rule
 * file with such conditions is upgraded to the current conditions. A file with any other conditions is refused.
 */
export const supersededConditionFingerprints: Readonly<Record<string, readonly string[]>> = {
  'administrative-procedure/dissent-with-reasons': ['e2604f0c8688eb9c'],
  'administrative-procedure/recusal': ['3c3ee04121ff59b2'],
  'administrative-procedure/resolution-majority': ['0dd6c479a00a0f1d'],
  'anti-corruption/disclosure-items-published': ['4db330e5f9c4266f'],
  'civil-service/employee-rise': ['bd231f641d57d738'],
  'civil-service/employee-rise-budget': ['09610ca9b744a34b'],
  'civil-service/inquiry-time': ['d756defa72ab39cb'],
  'civil-service/objection-decided': ['8e684b961435e61b'],
  'civil-service/pay-rise-arithmetic': ['9a819b4bed0e9b9b'],
  'civil-service/pay-rise-base-and-ceiling': ['4b05771f86247bb6'],
  'civil-service/pay-rise-budget': ['877250c6e5ff5af4'],
  'civil-service/pay-rise-eligibility': ['eccc12f3ee97d2c2'],
  'civil-service/pay-rise-limit': ['6a5d1eb9f487d749'],
  'civil-service/pay-rise-results-told': ['5bdbc1ee550e818e'],
  'civil-service/pay-rise-suspension-and-sentence': ['0a88f70fcb0b5e73'],
  'civil-service/pay-rise-times-absent': ['f3afd05bf4542211'],
  'civil-service/probation-evaluated': ['1fb100e2604609d0', 'f72c792892aa686a', 'a62a49c96a667e02'],
  'civil-service/vacancy-filled-in-30-days': ['2579c8391b0cb3f5', '115ec8348a0c25b8'],
  'comptroller-general/accepted-risk-taken-up': ['31a10ea109fa5df1'],
  'comptroller-general/annual-plan-approved-in-september': ['9e6c0f3fdefe6f03'],
  'comptroller-general/annual-plan-carried-out': ['6706d60f547e5649'],
  'comptroller-general/annual-plan-from-risk-assessment': ['382dcf64d913cf30'],
  'comptroller-general/annual-report-made': ['85f2ccbf66dde184', 'fe0131885d840eaa'],
  'comptroller-general/charter-reviewed-yearly': ['585b3eea2ed018b5'],
  'comptroller-general/code-of-ethics-acknowledged': ['b57d82e73f730366'],
  'comptroller-general/external-assessment-every-five-years': ['25a7e1ef86fb66b6'],
  'comptroller-general/finding-followed-up': ['d3fd433423e2a1a6'],
  'comptroller-general/finding-responded': ['20dbd571d4371d31', 'dd5dff254b60a8b9'],
  'comptroller-general/obstruction-reported': ['ba8944ae5ae24376'],
  'comptroller-general/risk-plan-yearly': ['db481234239059dc', 'fa410ae455a9968b', '0e78cddeb59ad045'],
  'comptroller-general/serious-finding-reported-at-once': ['57b8b811385f6de0'],
  'consumer-protection/consumer-told-four-things': ['d04b2fbd07605efa', '3fc7ba1c10f4cf26', '930fcd323949547a'],
  'data-protection/access-in-30-days': ['98ba1859a0becd80'],
  'data-protection/breach-in-72-hours': ['270552403aa55f5f'],
  'interior/complaint-routed': ['21eede68cfd9e16f'],
  'interior/exempt-agencies-asked': ['80f9bdabbb99f8c4'],
  'interior/leave-approver': ['38a4b42fb846139b'],
  'interior/monthly-report-sent': ['9f90ee2f798e0317'],
  'interior/silent-agency-reminded': ['f75e4f89acaa9779'],
  'internal-auditors/agreed-action-on-time': ['81706464f6c7ca2f'],
  'internal-auditors/assessment-results-reported': ['d7c2269943b9167c'],
  'internal-auditors/auditor-training-hours': ['3b93985f14957f24', 'cd68985313c9fa1f'],
  'internal-auditors/finding-five-parts': ['3001bf649a201b09', 'dd9878e8da6ad46c'],
  'internal-auditors/high-risk-units-planned-or-explained': ['f00606cfa2bb5c65'],
  'internal-auditors/independence-confirmed-yearly': ['876941e29ec8763f'],
  'internal-auditors/internal-assessment-yearly': ['32d53da4c08c7fc9'],
  'prime-minister/electronic-meeting-controls': ['462db5c01472096d', 'f0b4bded48961a1c'],
  'prime-minister/gift-reported': ['172f8682bb8e0dca', 'ba87f17733b2db93'],
  'prime-minister/long-leave': ['6a1a550c84c5be7d'],
  'prime-minister/minutes-form-11': ['15403f7356a9f523'],
  'prime-minister/ordination-leave': ['f554a97d94142c59'],
  'prime-minister/vacation-after-six-months': ['9e6636329b0f9fd7', '84553d00ca86c329'],
  'public-sector-development/agreement-weights': ['7cbcc4cb74ed1b4c'],
  'public-sector-development/permission-delay-explained': ['083781b272ef6d63', 'b97b66b79b00b73f'],
  'public-sector-development/pmqa-answers-complete': ['faf231348a1aa7e2'],
  'public-sector-development/pmqa-first-target': ['a62112f8e1770fee'],
  'public-sector-development/pmqa-score-from-gates': ['e6abaca6659afc0f', 'e2e53ac41eb60e99'],
  'state-audit/demand-completed': ['9a2cf6a721c17614'],
  'state-audit/demand-reported': ['fca9923fb9dba07c'],
}

/**
 * For each rule, the hashes (`shippedFingerprint`) of released versions that mean the same in law. They differ in how
 * their conditions are written, but have the same duty, numbers and citation. An office that has reviewed and confirmed
 * one of these versions need not confirm the others.
 */
export const equivalentRuleFingerprints: Readonly<Record<string, readonly string[]>> = {
  'anti-corruption/disclosure-items-published': ['8e8cd2a5ed88922c', '126fa7a1cdd59b6e'],
  'civil-service/inquiry-time': ['9bf97178541bbc5e', 'b9b5ddcc1c82e1b7'],
  'civil-service/objection-decided': ['a778d23341cecdda', '52179a5acd52bec1'],
  'civil-service/pay-rise-results-told': ['134ba7c9cbc15f3c', 'a3f65a81e64c09bc'],
  'civil-service/probation-evaluated': ['c8b4d8cd0c2b1315', '370ad5c464973964'],
  'civil-service/vacancy-filled-in-30-days': ['577f71dfef0f5d7d', '50bd1a03976aea73'],
  'comptroller-general/accepted-risk-taken-up': ['138f746d3342f125', '72a059ba355f932a'],
  'comptroller-general/annual-plan-carried-out': ['787c10bca8b028a7', '77ff433aebd622d9'],
  'comptroller-general/annual-plan-from-risk-assessment': ['461b94b6edd8f566', 'be73b4c3e96517fa'],
  'comptroller-general/annual-report-made': ['00df5a4061ad0f87', '0347a77bf3984cdf'],
  'comptroller-general/code-of-ethics-acknowledged': ['4b99958455a7d9d8', 'cf94124f93da37b9'],
  'comptroller-general/external-assessment-every-five-years': ['55cdbd803a2d6e19', '4e5b9351d2e2e683'],
  'comptroller-general/finding-followed-up': ['d60d739ad4c6f59c', '6d49384a67c0dfcb'],
  'comptroller-general/obstruction-reported': ['cde9a7d74e2e7380', 'd5b7c12ed9e9dcb7'],
  'comptroller-general/risk-plan-yearly': ['e38d5276a587e3d6', '016509ebe0be1677'],
  'comptroller-general/serious-finding-reported-at-once': ['b031cf6457776f56', '6b7e2a3c300953ef'],
  'data-protection/breach-in-72-hours': ['aed6bca4b9748a9d', '0b55151cc4b3a6ca'],
  'interior/leave-within-delegation': ['6093a01e002d9187', '87d48ce562e4dfa5'],
  'interior/silent-agency-reminded': ['d1b5446df0c9fb5d', '4d62ec5e8d1e937d'],
  'internal-auditors/auditor-training-hours': ['1d83d5b1eab9577a', 'a7143e506e5957f8'],
  'prime-minister/gift-reported': ['7b35a9bb1a26529d', 'ba48ca4e42da7008'],
  'prime-minister/maternity-leave': ['0fefa4861ab01d77', '8788a907ffb37207'],
  'prime-minister/minutes-form-11': ['560b8932c00f6ec1', '97192bc30e473039'],
  'prime-minister/ordination-leave': ['e19aa557c6add2ac', 'c14df9a16ce4b1ee'],
  'prime-minister/paternity-leave': ['3577c31228ded141', '7d43f184fba62242'],
  'prime-minister/sick-leave-certificate': ['642237528fe16903', 'e25331fc4518b2ea'],
  'prime-minister/vacation-after-six-months': ['e2064ffa38bba92a', '73294d6255c011c0'],
  'prime-minister/vacation-days': ['230479f518ff998d', '3336ee29cecf6c9f'],
  'public-sector-development/permission-delay-explained': ['18a4c1f446445bdf', '22f011f0df23985e'],
  'state-audit/demand-reported': ['f467b10dceb9ecb3', 'cb0e75a62160b9c2'],
  'public-sector-development/pmqa-score-from-gates': ['571f9856ffd2e2d4', '9aa20732e37fc1ee'],
}

/**
 * The parameter values that earlier releases shipped, by rule and parameter. The permitted range of a parameter depends
 * on its shipped value, so an import also accepts values that were within range in those releases.
 */
export const legacyRuleParameterValues: Readonly<Record<string, Readonly<Record<string, readonly number[]>>>> = {
  'public-sector-development/agreement-complete': {days: [0]},
}
