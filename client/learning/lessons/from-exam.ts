/** Whether a missed question in the exam's result led to this page, which then leads back there instead of onward. */
export function isFromExam(): boolean {
  return new URLSearchParams(location.search).get('from') === 'exam';
}
