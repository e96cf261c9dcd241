-- A condition on a row job_wait for a signal, and its job's row job_run: whether a signal or answer is awaited now.
case
  when job_wait.question_id is null then job_run.state = 'waiting' and job_run.fence = job_wait.fence
  else 'open' =
    \ir ../../workflow/question-state.part.sql
end
